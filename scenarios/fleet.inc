# The machines and the workload of deployment.ini: an origin, 6 servers and 72 other machines in three regions.
[network]
latency = matrix(../topologies/regions.csv, ms, one-way, diagonal = use)
placement = column(region)
sites = column(region)
upload = column(upload, Mbit/s)
[overlay]
node-table = ../topologies/edge-hosts.csv
[nodes servers]
members = where(role = edge)
[nodes region]
members = each(sites)
[workload updates]
kind = publish
source = origin
size = 10 kB
publications = 40
