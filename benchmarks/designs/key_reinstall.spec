# Source (from memory): Vanhoef and Piessens, Key Reinstallation Attacks, CVE-2017-13077.
# A repeated third handshake message made Wi-Fi clients restart their packet numbers.
protocol key_reinstall

network set

sort Station
param handshakes: int
param frames: int
param install_once: bool = true
assume handshakes >= 1 and frames >= 1

type Key = 0..handshakes  # named after its handshake; 0 is no key
type Nonce = 0..frames

message Challenge(key: Key)
message Response(key: Key)
message Install(key: Key)
message Installed(key: Key)
message Frame(key: Key, nonce: Nonce)

ghost used: set[(Station, Key, Nonce)] = {}
ghost reused: bool = false
ghost delivered: set[(Station, Key, Nonce)] = {}
ghost replayed: bool = false

single process AccessPoint
    var offered: map Station -> Key = {s: 0 for s in Station}
    var active: map Station -> Key = {s: 0 for s in Station}
    var highest: map Station -> Nonce = {s: 0 for s in Station}

    action Rekey(s: Station)
        require offered[s] < handshakes
        offered[s] += 1
        send Challenge(offered[s]) to s

    on Response(k) from s
        require k == offered[s]
        send Install(k) to s

    on Installed(k) from s
        require k == offered[s] and k != active[s]
        active[s] := k
        highest[s] := 0

    on Frame(k, n) from s
        require k == active[s] and n > highest[s]
        highest[s] := n
        replayed := replayed or (s, k, n) in delivered
        delivered += {(s, k, n)}

process Station
    var derived: Key = 0
    var current: Key = 0
    var counter: Nonce = 0

    on Challenge(k)
        require k > derived
        derived := k
        send Response(k)

    on Install(k)
        require k == derived
        if k != current or not install_once
            current := k
            counter := 0
        send Installed(k)

    action Transmit
        require current != 0 and counter < frames
        counter += 1
        reused := reused or (self, current, counter) in used
        used += {(self, current, counter)}
        send Frame(current, counter)

invariant NoNonceReuse: not reused
invariant NoReplay: not replayed

terminal: true

instance good: Station = 1, handshakes = 2, frames = 2
    expect holds

instance flawed: Station = 1, handshakes = 2, frames = 2, install_once = false
    expect violates NoNonceReuse
