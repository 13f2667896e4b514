// SPDX-License-Identifier: GPL-3.0-or-later
// A flood over long-lived TCP connections, packet by packet, in ns-3: the reference for a model of connections.
// Every host has one access link to a central router, so the latency of a pair is the sum of two delays.
//
//   flood NETWORK BYTES PUBLICATIONS INTERVAL_S [RUN]
//
// NETWORK: "nodes edges", one line "up_Mbit down_Mbit delay_ms" per node, one line "a b" per edge.
// Publication p starts at node p modulo the number of nodes.  Prints "publication node latency_ms" per delivery.
#include <deque>
#include <fstream>
#include <iostream>
#include <map>
#include <vector>

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/network-module.h"
#include "ns3/point-to-point-module.h"
#include "ns3/traffic-control-module.h"
using namespace ns3;

struct End {                        // one end of a connection
    uint32_t node, peer;
    Ptr<Socket> socket;
    End *other = nullptr;
    uint64_t unwritten = 0, read = 0;
    std::deque<uint32_t> coming;    // publications on their way to this end, in order
};

static uint32_t size;
static std::vector<std::vector<End *>> ends;
static std::vector<std::vector<bool>> has;
static std::vector<Time> published;
static std::map<uint32_t, uint32_t> node_of_address;

static void write_more(End *end, Ptr<Socket>, uint32_t)
{
    while (end->unwritten && end->socket->GetTxAvailable()) {
        uint32_t bytes = std::min<uint64_t>({ end->unwritten, end->socket->GetTxAvailable(), 65160 });
        if (end->socket->Send(Create<Packet>(bytes)) < 0) return;
        end->unwritten -= bytes;
    }
}

static void forward(uint32_t node, uint32_t except, uint32_t publication)
{
    has[publication][node] = true;
    for (End *end : ends[node]) {
        if (end->peer == except) continue;
        end->other->coming.push_back(publication);
        end->unwritten += size;
        write_more(end, nullptr, 0);
    }
}

static void read_more(End *end, Ptr<Socket> socket)
{
    while (Ptr<Packet> packet = socket->Recv()) end->read += packet->GetSize();
    for (; end->read >= size; end->read -= size) {
        uint32_t publication = end->coming.front();
        end->coming.pop_front();
        if (has[publication][end->node]) continue;
        std::cout << publication << ' ' << end->node << ' '
                  << (Simulator::Now() - published[publication]).GetSeconds() * 1e3 << '\n';
        forward(end->node, end->peer, publication);
    }
}

static void attach(End *end, Ptr<Socket> socket)
{
    end->socket = socket;
    socket->SetRecvCallback(MakeBoundCallback(read_more, end));
    socket->SetSendCallback(MakeBoundCallback(write_more, end));
}

static void accepted(uint32_t node, Ptr<Socket> socket, const Address &from)
{
    uint32_t peer = node_of_address[InetSocketAddress::ConvertFrom(from).GetIpv4().Get()];
    for (End *end : ends[node])
        if (end->peer == peer) attach(end, socket);
}

int main(int argc, char **argv)
{
    if (argc < 5) return std::cerr << "usage: flood NETWORK BYTES PUBLICATIONS INTERVAL_S [RUN]\n", 2;
    std::ifstream in(argv[1]);
    uint32_t nodes, edges, publications = atoi(argv[3]);
    double interval = atof(argv[4]);
    size = atoi(argv[2]);
    in >> nodes >> edges;
    RngSeedManager::SetRun(argc > 5 ? atoi(argv[5]) : 1);
    Config::SetDefault("ns3::TcpL4Protocol::SocketType", TypeIdValue(TcpCubic::GetTypeId()));
    Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(1448));
    Config::SetDefault("ns3::TcpSocket::InitialCwnd", UintegerValue(10));
    Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(4 << 20));
    Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(6 << 20));
    Config::SetDefault("ns3::TcpSocketBase::MinRto", TimeValue(MilliSeconds(400)));

    NodeContainer hosts, router;
    hosts.Create(nodes);
    router.Create(1);
    InternetStackHelper stack;
    Ipv4StaticRoutingHelper routing;
    stack.SetRoutingHelper(routing);
    stack.SetIpv6StackInstall(false);
    stack.Install(hosts);
    stack.Install(router);
    Ipv4AddressHelper addresses("10.0.0.0", "255.255.255.252");
    std::vector<Ipv4Address> address;
    const char *queue = getenv("QUEUE") ? getenv("QUEUE") : "ns3::FqCoDelQueueDisc";
    for (uint32_t v = 0; v < nodes; v++) {
        double up, down, delay;
        in >> up >> down >> delay;
        PointToPointHelper link;
        link.SetQueue("ns3::DropTailQueue", "MaxSize", StringValue("2p"));
        link.SetChannelAttribute("Delay", TimeValue(Seconds(delay / 1e3)));
        NetDeviceContainer devices = link.Install(hosts.Get(v), router.Get(0));
        devices.Get(0)->SetAttribute("DataRate", DataRateValue(DataRate(uint64_t(up * 1e6))));
        devices.Get(1)->SetAttribute("DataRate", DataRateValue(DataRate(uint64_t(down * 1e6))));
        TrafficControlHelper control;
        control.SetRootQueueDisc(queue, "MaxSize", StringValue("10240p"));
        control.Install(devices);
        Ipv4InterfaceContainer pair = addresses.Assign(devices);
        addresses.NewNetwork();
        address.push_back(pair.GetAddress(0));
        node_of_address[pair.GetAddress(0).Get()] = v;
        routing.GetStaticRouting(hosts.Get(v)->GetObject<Ipv4>())->SetDefaultRoute(pair.GetAddress(1), 1);
        Ptr<Socket> listener = Socket::CreateSocket(hosts.Get(v), TcpSocketFactory::GetTypeId());
        listener->Bind(InetSocketAddress(Ipv4Address::GetAny(), 9));
        listener->Listen();
        listener->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address &>(),
                                    MakeBoundCallback(accepted, v));
    }
    ends.resize(nodes);
    for (uint32_t e = 0, a, b; e < edges && in >> a >> b; e++) {
        End *here = new End{ a, b }, *there = new End{ b, a };
        here->other = there, there->other = here;
        ends[a].push_back(here), ends[b].push_back(there);
        attach(here, Socket::CreateSocket(hosts.Get(a), TcpSocketFactory::GetTypeId()));
        Simulator::Schedule(MilliSeconds(1), [=] { here->socket->Connect(InetSocketAddress(address[b], 9)); });
    }
    has.assign(publications, std::vector<bool>(nodes));
    for (uint32_t p = 0; p < publications; p++) {
        published.push_back(Seconds(2 + p * interval));
        Simulator::Schedule(published[p], forward, p % nodes, UINT32_MAX, p);
    }
    Simulator::Stop(published.back() + Seconds(60));
    Simulator::Run();
    std::cout.flush();
    _Exit(0);
}
