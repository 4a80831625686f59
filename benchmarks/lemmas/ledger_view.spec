protocol ledger_view
    "A view that has read the whole ledger has all balances."
sort Account
record Posting(account: Account, amount: 1..2)
var ledger: seq[Posting] = []
var offset: int = 0
var balance: map Account -> int = {a: 0 for a in Account}
var shown: map Account -> int = {a: 0 for a in Account}
action Post(a: Account, n: 1..2)
    ledger := ledger + [Posting(a, n)]
    balance[a] += n
action Project
    require offset < len(ledger)
    shown[ledger[offset].account] += ledger[offset].amount
    offset += 1
invariant Exact: offset == len(ledger) implies shown == balance
instance small: Account = 2, bound len(ledger) < 4
