protocol ben_or
    "Ben-Or's randomized binary consensus for crash faults."

# M. Ben-Or, "Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols",
# PODC 1983. First is the message (1, r, v). Second is (2, r, v, D), or (2, r, ?) with none.

sort Process
param t: int
param rounds: int
param decide_on_one: bool = false  # the flaw: one D-message is enough to decide

assume len(Process) > 2 * t

type Round = 1..rounds
type Bit = 0..1
enum Stage = step1, step2, step3, finished

network set
message First(r: Round, v: Bit)
message Second(r: Round, v: Bit?)

process Process
    var input: Bit in {0, 1}
    var x: Bit = input
    var r: Round = 1
    var stage: Stage = step1
    var heard: set[Process] = {}
    var votes: map Bit -> set[Process] = {b: {} for b in Bit}
    var decision: Bit? = none

    action Report
        require stage == step1
        send First(r, x)
        stage := step2

    on First(round, v) from q
        require stage == step2 and round == r and len(heard) < len(Process) - t
        heard += {q}
        votes[v] += {q}

    action Propose
        require stage == step2 and len(heard) == len(Process) - t
        if exists b: Bit. 2 * len(votes[b]) > len(Process)
            choose v in Bit where 2 * len(votes[v]) > len(Process)
            send Second(r, v)
        else
            send Second(r, none)
        heard := {}
        votes := {b: {} for b in Bit}
        stage := step3

    on Second(round, v) from q
        require stage == step3 and round == r and len(heard) < len(Process) - t
        heard += {q}
        if v != none
            votes[the(v)] += {q}

    action Conclude
        require stage == step3 and len(heard) == len(Process) - t
        if exists b: Bit. votes[b] != {}
            choose v in Bit where votes[v] != {}
            x := v
            if decision == none and (len(votes[v]) > t or decide_on_one)
                decision := v
        else
            choose coin in Bit
            x := coin
        heard := {}
        votes := {b: {} for b in Bit}
        if r < rounds
            r += 1
            stage := step1
        else
            stage := finished

invariant Agreement:
    forall p, q: Process. decision[p] != none and decision[q] != none implies decision[p] == decision[q]
invariant Validity: forall p: Process. decision[p] != none implies exists q: Process. input[q] == decision[p]
reachable AllDecide: forall p: Process. decision[p] != none
terminal: forall p: Process. stage[p] == finished

instance small: Process = 3, t = 1, rounds = 2
    expect holds

instance flawed: Process = 3, t = 1, rounds = 2, decide_on_one = true
    expect violates Agreement
