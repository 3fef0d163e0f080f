"""Calls the routes of a cluster of three nodes. The first node outlives the others."""
from programs import config_text, wait_for
from survey_nodes import POOL, exercise_cluster


def member_config(market):
    """With the default times, a node that waits for a core would count as lost."""
    return config_text(market.port, POOL.replace("pool: {", "pool: {lost_after: 5s, ")) + "cluster: {lease: 1s}\n"


def change_config(client, market):
    def roll_out(target, text=None):
        return client.insist("POST", f"cluster/config/{target}&healthy_within_ms=0", text)["version"]
    text = member_config(market)
    client.insist("POST", "cluster/config/plan", text + "drain_timeout: 5s\ncontrol: {port: 1}\n")
    first = roll_out("apply?why=first", text + "drain_timeout: 5s\n")
    second = roll_out("apply?why=second", text + "drain_timeout: 6s\n")
    client.insist("GET", f"cluster/config/diff?from={first}&to={second}")
    roll_out(f"rollback?version={first}")


def change_voters(client):
    """The master keeps its vote, so each try first puts mastership elsewhere."""
    steps = ("master/transfer?to=singapore-1", "nodes/{frankfurt-1}/demote")
    wait_for("frankfurt-1 has no vote", lambda: all(client.ask("POST", step)[0] == 200 for step in steps))
    client.insist("POST", "nodes/{frankfurt-1}/promote")


def call_cluster(members, market):
    for member in members:
        member.node.wait_until_up()
    client = members[0]
    exercise_cluster(client)
    client.insist("GET", "log/value?key=user/a")
    client.insist("GET", "pools/{quotes}")
    client.insist("GET", "orders/{pooled}")
    client.insist("GET", "topology")
    client.insist("POST", "pools/{quotes}/rotate")
    change_config(client, market)
    change_voters(client)


def lose_majority(members):
    for member in members[1:]:
        member.change("POST", f"nodes/{member.node.name}/kill")
    for member in members[1:]:
        wait_for(f"{member.node.name} has ended", lambda: member.node.process.poll() is not None)


def recover(survivor):
    survivor.insist("POST", "log/recover", {})
    survivor.insist("POST", "log/recover", {"accept_loss": True})
    survivor.insist("POST", "nodes/{frankfurt-1}/forget")
