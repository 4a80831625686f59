protocol pool_reclaim

param cap: int
assume cap >= 1

single process Pool
    var free: int = cap
    var dialing: int = 0
    var idle: int = 0
    var busy: int = 0

    action Dial
        require free > 0
        free -= 1
        dialing += 1

    action Up
        require dialing > 0
        dialing -= 1
        idle += 1

    action Hang
        require dialing > 0
        dialing -= 1

    action Borrow
        require idle > 0
        idle -= 1
        busy += 1

    action Return
        require busy > 0
        busy -= 1
        idle += 1

    action Reclaim
        require dialing == 0 and busy == 0
        free := cap
        idle := 0

invariant Safe: busy <= cap

instance small: cap = 3
