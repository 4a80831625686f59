protocol pipeline
    "Every order is shipped in full."

action Order(size: 1..3, result: 0..3)
    require result == size

instance small:
    expect holds
