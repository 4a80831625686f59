protocol token
    "A hub lets one meter flash its firmware at a time, and forgets that meter in a crash."

sort Meter
enum Mode = metering, queued, flashing

network tcp
message MayI
message Go
message Later

single process Hub
    var chosen: Meter? = none

    on MayI from m
        if chosen == none
            chosen := m
            send Go to m
        else
            send Later to m

process Meter
    dials Hub
    var mode: Mode = metering

    action Request
        require mode == metering
        mode := queued
        send MayI

    action Blink
        pass

    action Flash
        require mode == flashing

    on Go
        mode := flashing

    on Later
        mode := metering

    on disconnect(Hub)
        if mode == queued
            mode := metering

invariant OneAtATime: len({m for m in Meter if mode[m] == flashing}) <= 1
