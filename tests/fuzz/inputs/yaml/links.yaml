nodes: [{id: 1}, {id: 2}]
links:
- {source: 1, target: 2}
- [1, 2, 5]
