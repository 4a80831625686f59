# Source (from memory): Wang, Chen, Wang and Qadeer, How to Shop for Free Online (2011).
# A shop filled an order from the cart as it stood when the payment notice came.
protocol cart_after_payment

network set

sort Shopper, Item
param orders: int
param freeze_order: bool = true
assume orders >= 1

type Order = 1..orders

message AddItem(item: Item)
message Checkout
message Invoice(order: Order, items: set[Item])
message Pay(order: Order, items: set[Item])
message Paid(order: Order)
message Ship(order: Order, buyer: Shopper, items: set[Item])

process Shopper
    action Pick(i: Item)
        send AddItem(i)

    action Buy
        send Checkout

    on Invoice(o, items)
        send Pay(o, items)

single process Shop
    var cart: map Shopper -> set[Item] = {s: {} for s in Shopper}
    var opened: 0..orders = 0
    var buyer: map Order -> Shopper? = {o: none for o in Order}
    var lines: map Order -> set[Item] = {o: {} for o in Order}
    var closed: set[Order] = {}

    on AddItem(i) from s
        cart[s] += {i}

    on Checkout from s
        require cart[s] != {} and opened < orders
        opened += 1
        buyer[opened] := s
        lines[opened] := cart[s]
        send Invoice(opened, cart[s]) to s

    on Paid(o)
        let s = buyer[o]
        require s != none and o not in closed
        closed += {o}
        send Ship(o, s, lines[o] if freeze_order else cart[s])
        cart[s] -= lines[o]

single process Cashier
    var payer: map Order -> Shopper? = {o: none for o in Order}
    var charged: map Order -> set[Item] = {o: {} for o in Order}

    on Pay(o, items) from s
        require payer[o] == none
        payer[o] := s
        charged[o] := items
        send Paid(o)

single process Warehouse
    var recipient: map Order -> Shopper? = {o: none for o in Order}
    var parcel: map Order -> set[Item] = {o: {} for o in Order}

    on Ship(o, s, items)
        require recipient[o] == none
        recipient[o] := s
        parcel[o] := items

invariant ShippedIsPaid: forall o: Order. parcel[o] subset charged[o]
invariant ShippedToPayer: forall o: Order. recipient[o] != none implies recipient[o] == payer[o]

terminal: true

instance good: Shopper = 1, Item = 2, orders = 2
    expect holds

instance flawed: Shopper = 1, Item = 2, orders = 2, freeze_order = false
    expect violates ShippedIsPaid
