protocol stenning
    "Stenning's sliding window, over a network that loses, repeats and reorders."

# N. V. Stenning, "A Data Transfer Protocol", Computer Networks 1(2), 1976.

sort Value
param messages: int
param window: int
param wrap: bool = false  # the flaw: sequence numbers are compared modulo twice the window

type Number = 1..messages

network set
message Data(number: Number, value: Value)
message Ack(number: 0..messages)

single process Transmitter
    var source: seq[Value] = []
    var highest_sent: 0..messages = 0
    var lowest_unacked: 1..messages + 1 = 1

    action Transmit(v: Value)
        require highest_sent < messages and highest_sent + 1 < lowest_unacked + window
        source += [v]
        highest_sent += 1
        send Data(highest_sent, v)

    action Timeout
        require lowest_unacked <= highest_sent
        for n in lowest_unacked..highest_sent
            send Data(n, source[n - 1])

    on Ack(n)
        if n >= lowest_unacked
            lowest_unacked := n + 1

single process Receiver
    var sink: seq[Value] = []
    var next_required: 1..messages + 1 = 1
    var buffer: map Number -> Value? = {n: none for n in Number}

    on Data(number, v)
        let n = next_required + (number - next_required) % (2 * window) if wrap else number
        if n in Number and n >= next_required and n < next_required + window
            buffer[n] := v
        send Ack(next_required - 1)

    action Deliver
        require next_required <= messages and buffer[next_required] != none
        sink += [the(buffer[next_required])]
        send Ack(next_required)
        next_required += 1

invariant Prefix: starts_with(source, sink)
invariant AckedWasDelivered: lowest_unacked <= next_required
reachable AllAcked: lowest_unacked == messages + 1

instance small: Value = 2, messages = 5, window = 2
    expect holds

instance flawed: Value = 2, messages = 5, window = 2, wrap = true
    expect violates Prefix
