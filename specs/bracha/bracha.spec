protocol bracha
    "Reliable broadcast among n > 3f parties, of which f are Byzantine (Bracha, 1987)."

sort Party, Value
param leader: Party
param f: int = (len(Party) - 1) // 3
param echo_quorum: int = (len(Party) + f) // 2 + 1  # so many echoes make a party ready
param amplifies: int = f + 1                        # and so many ready messages do
param ready_quorum: int = 2 * f + 1                 # so many make it deliver

network set
message Initial(v: Value)
message Echo(v: Value)
message Ready(v: Value)

ghost input: Value? = none                          # of a correct leader

process Party
    durable echoed: Value? = none
    durable ready: Value? = none
    durable delivered: Value? = none
    # Who has sent what. A party counts its own messages at once, and drops a count that has done its work.
    durable echoes: map Value -> set[Party] = {v: {} for v in Value}
    durable readies: map Value -> set[Party] = {v: {} for v in Value}

    def count_ready(p: Party, v: Value)
        readies[v] += {p}
        if ready == none and (p == self or len(readies[v]) >= amplifies)
            ready := v
            readies[v] += {self}
            echoes := {w: {} for w in Value}
            send Ready(v)
        if len(readies[v]) >= ready_quorum
            delivered := v
            readies := {w: {} for w in Value}

    def count_echo(p: Party, v: Value)
        if ready == none
            echoes[v] += {p}
            if len(echoes[v]) >= echo_quorum
                count_ready(self, v)

    def echo(v: Value)
        echoed := v
        send Echo(v)
        count_echo(self, v)

    action Broadcast(v: Value)
        require self == leader and echoed == none
        input := v
        send Initial(v)
        echo(v)

    fair on Initial(v) from p
        discard p != leader or echoed != none
        echo(v)

    fair on Echo(v) from p
        discard ready != none or p in echoes[v]
        count_echo(p, v)

    fair on Ready(v) from p
        discard delivered != none or p in readies[v]
        count_ready(p, v)

def correct() = Party - byzantine(Party)
def outputs() = {delivered[p] for p in correct()}

# p has received all that q has sent, as far as it can still use it.
def has_heard(p: Party, q: Party) =
    (q != leader or input == none or echoed[p] != none)
    and (echoed[q] == none or ready[p] != none or q in echoes[p][the(echoed[q])])
    and (ready[q] == none or delivered[p] != none or q in readies[p][the(ready[q])])
# Only the messages of correct parties are sure to arrive, so "eventually" means: once these have.
def settled() = forall p, q in correct(). has_heard(p, q)
# The messages of others that are counted and have had no effect yet.
def pending() = sum(len(echoes[p][v] - {p}) + len(readies[p][v] - {p}) for p in Party for v in Value)

invariant Agreement: len(outputs() - {none}) <= 1
invariant Integrity: leader in correct() implies outputs() subset {none, input}
invariant Validity: settled() and input != none implies outputs() == {input}
invariant Totality: settled() and outputs() != {none} implies none not in outputs()
step Final: forall p in correct(). delivered[p] != none implies delivered'[p] == delivered[p]
liveness Settles: eventually always settled()
reachable Delivers: none not in outputs()
terminal: true

# One of four parties is Byzantine, the leader or another.
instance four: Party = 4, Value = 1, fault byzantine(Party) <= 1
    bound correct() != Party
    expect holds
    orbits 8233 by "TLC with SYMMETRY"

# If f ready messages are amplified, a Byzantine party gets a value delivered that was never broadcast.
instance gullible: Party = 4, Value = 1, amplifies = 1, fault byzantine(Party) <= 1
    expect violates Integrity
    length 4 by "TLC"

# If ready messages are not amplified, one party delivers and the others never do.
instance no_amplification: Party = 4, Value = 1, amplifies = 5, fault byzantine(Party) <= 1
    bound leader in byzantine(Party)
    expect violates Totality
    length 16 by "TLC"

# Three parties cannot tolerate one, even if each waits only for the two that are sure to answer.
instance three: Party = 3, Value = 2, f = 1, echo_quorum = 2, ready_quorum = 2, fault byzantine(Party) <= 1
    bound leader in byzantine(Party) and pending() <= 1
    expect violates Totality
    length 8 by "TLC"

# The leader equivocates. A message arrives only when it is about to have an effect.
instance two_values: Party = 4, Value = 2, fault byzantine(Party) <= 1
    bound leader in byzantine(Party) and pending() <= 1
    not_checked "Broadcast", not_checked "Integrity"
    expect holds
    orbits 3006 by "TLC with SYMMETRY"

# Without faults, every message is received in the end.
instance honest: Party = 3, Value = 2, echo_quorum = 3, ready_quorum = 3
    asks Settles
    expect holds
    states 381 by "TLC"
