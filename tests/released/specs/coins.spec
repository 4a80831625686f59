protocol coins
network bag
message Pay(amount: 1..2)
single process Buyer
    var purse: 0..4 = 4
    action Spend(amount: 1..2)
        require purse >= amount
        purse -= amount
        send Pay(amount)
single process Shop
    var till: int = 0
    on Pay(amount)
        till += amount
invariant Kept: purse + till + sum(m.amount for m in copies(sent Pay)) == 4
terminal: true
