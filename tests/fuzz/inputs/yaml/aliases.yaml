link: &l {latency-ms: 5, bandwidth-bytes-per-second: 1_000}
nodes:
  &a a: {stake: 1, location: [1.5, 2], producers: {b: *l}}
  b:
    peers: [*a, {id: c, delay: "3 ms"}]
  c:
    producers:
      a: {latency-ms: 7, <<: [*l]}
