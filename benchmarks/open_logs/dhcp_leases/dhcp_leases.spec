# A DHCP server leases the addresses of a small pool to hosts, which renew or release them.
# The log omits times and expiries: a lease ends silently, at most two of them between two lines.
# The planted bug renews an expired lease whose address has since been granted to another host.
protocol dhcp_leases

sort Host, Address

var holder: map Address -> Host? = {a: none for a in Address}

action Grant(h: Host, a: Address)
    require holder[a] == none
    require forall b: Address. holder[b] != h
    holder[a] := h

action Exhausted(h: Host)
    require forall a: Address. holder[a] != none and holder[a] != h

action Renew(h: Host, a: Address)
    require holder[a] == h

action Nak(h: Host, a: Address)
    require holder[a] != h

action Release(h: Host, a: Address)
    require holder[a] == h
    holder[a] := none

action Expire(a: Address)
    require holder[a] != none
    holder[a] := none

invariant OneEach: forall h: Host. len({a for a in Address if holder[a] == h}) <= 1

instance small: Host = 3, Address = 2
