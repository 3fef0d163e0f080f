#!/usr/bin/env python3
"""Strangers, liars and bad luck at the ports of a real node: each costs its sender, and no link of the cluster ends.

Python's standard library only.
"""
import contextlib
import random
import resource
import socket
import ssl

from real_cluster import ALL, FRANKFURT, SINGAPORE, TOKYO, free_ports, ground, regions
from real_processes import check, expect, wait_for


def dial(one):
    return socket.create_connection(("127.0.0.1", one.member(TOKYO).port), timeout=20)


def rest_of(line):
    """All that is said until the node ends the connection."""
    heard = b""
    with line, contextlib.suppress(ConnectionError, ssl.SSLError):
        while more := line.recv(4096):
            heard += more
    return heard


def with_tls(one, identity=None):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if identity:
        context.load_cert_chain(identity)
    return context.wrap_socket(dial(one))


def greeted_as(one, name, region, levels_ahead=0):
    """With the certificate of frankfurt-1."""
    def text(value):
        return bytes([len(value)]) + value
    member = text(name) + text(region) + text(b"127.0.0.1:1") + text(b"9") + bytes([1, 1]) + bytes(14)
    level = int((one.plan.folder / TOKYO / "level").read_text())
    hello = bytes([level + levels_ahead, 0]) + text(member)
    line = with_tls(one, one.plan.identity_of(one.member(FRANKFURT)))
    expect(line.recv(1), "a good certificate was not welcome")
    line.sendall(len(hello).to_bytes(2, "big") + hello)
    return line


def garbage(one):
    chance = random.Random(1)
    for words in (b"GET / HTTP/1.1\r\n\r\n", chance.randbytes(5000), b"\x16\x03\x01\xff\xff", b""):
        line = dial(one)
        line.sendall(words)
        expect(len(rest_of(line)) <= 7, "garbage was answered with more than an alert")
    with socket.socket(type=socket.SOCK_DGRAM) as out:
        life = bytes.fromhex(one.row(TOKYO, SINGAPORE)["incarnation"])[::-1]
        before = one.nodes(TOKYO)["heartbeats"]["refused"]
        for size in (0, 1, 64, 127, 128, 129, 256, 65_000):
            out.sendto((b"cafeatb3" + life + chance.randbytes(size))[:size], ("127.0.0.1", one.member(TOKYO).port))
        wait_for("forged datagrams are counted", lambda: one.nodes(TOKYO)["heartbeats"]["refused"] >= before + 8)
        with contextlib.suppress(BlockingIOError):
            expect(not out.recv(1, socket.MSG_DONTWAIT), "a stranger's datagram was answered")


def wrong_certificates(one):
    others = regions.cluster_plan(one.plan.binaries, one.plan.folder / "others", free_ports(3))
    others.make_certificates()
    for identity in (None, others.identity_of(others.members[2])):
        expect(rest_of(with_tls(one, identity)) == b"", f"{identity} was told something")
    for name, region in ((b"osaka-1", b"frankfurt"), (b"frankfurt-1", b"tokyo")):
        expect(rest_of(greeted_as(one, name, region)) == b"", "a liar was answered")
    wait_for("the lie is in the log", lambda: "another name than its certificate" in one.log(TOKYO))


def a_version_of_the_future(one):
    other_level = 6
    expect(rest_of(greeted_as(one, b"frankfurt-1", b"frankfurt", levels_ahead=1))[2] == other_level, "it was not told")


def a_giant_message(one):
    line = greeted_as(one, b"frankfurt-1", b"frankfurt")
    expect(line.recv(4096)[2] == 0, "it was not welcome")
    line.settimeout(4)  # less than a guest is waited for
    line.sendall(bytes([2, 0, 0, 0]) + b"\xff\xff\xff\xf0" + bytes(23) + b"\x01")
    rest_of(line)


def no_files_left(one):
    pid = one.processes[TOKYO].pid
    limits = resource.prlimit(pid, resource.RLIMIT_NOFILE)
    resource.prlimit(pid, resource.RLIMIT_NOFILE, (3, limits[1]))
    with dial(one):
        wait_for("it says why", lambda: "Too many open files" in one.log(TOKYO))
        one.wait([SINGAPORE], {TOKYO: "up"})
    resource.prlimit(pid, resource.RLIMIT_NOFILE, limits)


def slow_handshakes(one):
    slow = [dial(one) for _ in range(300)]
    for line in slow:
        with contextlib.suppress(ConnectionError):
            line.send(b"\x16\x03\x01\x02")
    one.start(FRANKFURT)
    one.wait(ALL, {name: "up" for name in ALL})
    for line in slow:
        rest_of(line)


def hostile(binaries, market):
    with ground(binaries, market) as one:
        one.start(TOKYO)
        one.start(SINGAPORE)
        one.wait([TOKYO], {SINGAPORE: "up"})
        for step in (garbage, wrong_certificates, a_version_of_the_future, a_giant_message, no_files_left,
                     slow_handshakes):
            step(one)
            expect("a link has ended" not in one.log(SINGAPORE), f"{step.__name__} has cost a link")


if __name__ == "__main__":
    check("cluster_hostile", [hostile])
