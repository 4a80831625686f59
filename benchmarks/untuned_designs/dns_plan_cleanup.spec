# A planner produces numbered DNS plans for a service endpoint, and redundant enactors install them
# and then delete older ones, as in DynamoDB's DNS automation. The flaw is that an enactor checks
# only at the start that its plan is newer, so a slow one activates a plan that is then cleaned up.
protocol dns_plan_cleanup

sort Enactor
param max_plan: int
param check_only_at_start: bool = false
type PlanId = 0..max_plan

enum Phase = idle, uploading, switching

network set
message Plan(id: PlanId)
message Upload(id: PlanId)
message Uploaded(id: PlanId, current: PlanId)
message Switch(id: PlanId)
message Switched(id: PlanId)
message DeleteBefore(id: PlanId)

single process Planner
    var newest: PlanId = 0

    action Generate
        require newest < max_plan
        newest += 1
        send Plan(newest)

single process Dns
    var stored: set[PlanId] = {0}
    var active: PlanId = 0

    on Upload(id) from e
        stored += {id}
        send Uploaded(id, active) to e

    on Switch(id) from e
        if check_only_at_start or id > active
            active := id
        send Switched(id) to e

    on DeleteBefore(id)
        stored := {p for p in stored if p >= id}

process Enactor
    var phase: Phase = idle
    var plan: PlanId = 0

    on Plan(id)
        require phase == idle and id > plan
        plan := id
        phase := uploading
        send Upload(id)

    on Uploaded(id, current)
        require phase == uploading and id == plan
        if id > current
            phase := switching
            send Switch(id)
        else
            phase := idle

    on Switched(id)
        require phase == switching and id == plan
        phase := idle
        send DeleteBefore(id)

invariant EndpointResolves: active in stored

instance good: Enactor = 2, max_plan = 2
    expect holds

instance flawed: Enactor = 2, max_plan = 2, check_only_at_start = true
    expect violates EndpointResolves
