protocol voucher
    "A voucher is redeemed once for each copy of its message."

param room: int = 1
assume room >= 1

network bag capacity room
message Redeem

single process Till
    var has_sent: bool = false

    action Scan
        require not has_sent
        has_sent := true
        send Redeem

single process Ledger
    var credited: 0..2 = 0

    on Redeem
        credited += 1

invariant AtMostOnce: credited <= 1
lemma Conserved: credited + in_flight <= (1 if has_sent else 0)
terminal: true

instance tight: fault duplication <= 1
    bound credited <= 2
instance roomy: room = 2, fault duplication <= 1
