# The same as ansible.ini.  The children of `site` are only names.
all:
  vars: {uplink: 1}
ungrouped:
  hosts:
    jump.example:
relays:
  vars: {uplink: 50}
  hosts:
    relay1: {zone: east, uplink: 100}
    relay2:2222: {zone: west, note: spare box}
viewers:
  hosts:
    tv1: {zone: west}
    tv2:
site:
  vars: {uplink: 5, zone: far north}
  children:
    relays:
    viewers:
