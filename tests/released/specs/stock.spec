protocol stock
sort Shop
param most: int

process Shop
    durable items: 0..most = 0

    action Deliver(result: bool)
        require result == (items < most)
        if result
            items += 1

invariant Fits: forall s: Shop. items[s] <= most

instance small: Shop = 1, most = 5
