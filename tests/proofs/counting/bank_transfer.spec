protocol bank_transfer
    "Money is withdrawn, and deposited once."
sort Transfer
var source: int = 100
var target: int = 0
var withdrawn: set[Transfer] = {}
var deposited: set[Transfer] = {}
action Withdraw(t: Transfer)
    require t not in withdrawn and source >= 30
    source -= 30
    withdrawn += {t}
action Deposit(t: Transfer)
    require t in withdrawn and t not in deposited
    target += 30
    deposited += {t}
invariant NoMoneyMade: source + target <= 100
instance two: Transfer = 2
