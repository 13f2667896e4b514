nodes:
  a:
    peers: [[b], [c, null]]
  b:
    peers: {in: [a], out: [c]}
