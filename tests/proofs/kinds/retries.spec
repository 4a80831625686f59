protocol retries

sort Client

process Client
    var tries: int = 3
    var waiting: int = 0
    var charged: int = 0

    action Try
        require tries > 0
        tries -= 1
        waiting += 1

    action Lose
        require waiting > 0
        waiting -= 1

    action Charge
        require waiting > 0
        waiting -= 1
        charged += 1

invariant Safe: forall c: Client. charged[c] <= 3

instance small: Client = 2
