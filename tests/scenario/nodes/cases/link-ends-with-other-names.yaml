topology:
  - {lastHop: a, destinationHost: b, cost: 1, quality: 0.5, age: 30}
  - {lastHop: b, destinationHost: c, cost: 2, quality: 0.5, age: 30}
