"""The part of a trace that runs on a machine, as root.

It reads its settings and then one request per line from stdin, and prints each piece of evidence as a line of JSON.
It ends when stdin does, or at its time limit, and the kernel then ends the programs that it started.
"""
import json
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time

settings = json.loads(sys.stdin.readline())
namespace = settings["namespace"]
printing = threading.Lock()
containers = []


def say(source, text, at=None):
    line = {"source": source, "text": text.rstrip("\n")}
    if at:
        line["at"] = round(at * 1000, 3)
    with printing:
        os.write(1, f"{json.dumps(line)}\n".encode())


def start(argv):
    return subprocess.Popen(
        ["setpriv", "--pdeathsig=KILL", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT, text=True, errors="replace")


def run(*argv):
    program = start(argv)
    return program.communicate()[0], program.returncode


def follow(argv, heard):
    program = start(argv)

    def read():
        for line in program.stdout:
            heard(line)
        say("blind", f"{argv[0]} has ended with status {program.wait()}")

    threading.Thread(target=read, daemon=True).start()


def audit(line):
    if f'"namespace":"{namespace}"' in line:
        say("audit", line)


def journal(line):
    """containerd names the pod only at first, and then uses the ids that it gave to its containers."""
    parts = re.match(r"(\d+\.\d+) \S+ ((containerd|systemd)\[.*)", line)
    if not parts:
        return
    at, text, source = parts.groups()
    if source == "systemd" and re.search(r": Start(ing|ed) ", text):
        say(source, text, float(at))
    elif any(word in text for word in [namespace, *containers]):
        containers.extend(re.findall(r'returns (?:sandbox|container) id \\"(\w+)', text))
        say(source, text, float(at))


def route(line):
    if re.match(r"[\d.]+ dev veth", line):
        say("route", line, time.time())


def rule(line):
    if namespace in line:
        say("nft", line, time.time())


def etcd(key):
    output, status = run("kfs-etcdctl", "get", key, "--keys-only", "--write-out=fields")
    if status == 0:
        say("etcd", output)


def resolve(host, server):
    """The machine itself doesn't use the cluster's DNS, and has no program that asks another server."""
    name = b"".join(bytes([len(label)]) + label.encode() for label in host.split("."))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.settimeout(2)
        udp.connect((server, 53))
        udp.send(os.urandom(2) + b"\1\0\0\1\0\0\0\0\0\0" + name + b"\0\0\1\0\1")
        answer = udp.recv(512)
    code, records = answer[3] & 15, answer[7]
    if code != 0 or records != 1:
        raise OSError(f"response code {code}, {records} records")
    return socket.inet_ntoa(answer[-4:])


def request(host, server):
    try:
        address = resolve(host, server)
    except OSError as error:
        return say("dns", f"{host} at {server}: {error}", time.time())
    say("dns", f"{host} at {server}: A {address}", time.time())
    output, _ = run("curl", "--silent", "--show-error", "--include", "--noproxy", "*", "--max-time", "3",
                    "--resolve", f"{host}:80:{address}", f"http://{host}/")
    say("curl", output[:1000], time.time())


def stop(unit):
    """The timer comes first, and starts the service even if this program is killed."""
    for argv in (["systemd-run", f"--unit={namespace}", "--collect", f"--on-active={settings['stopSeconds']}",
                  "--timer-property=AccuracySec=1s", "systemctl", "start", unit], ["systemctl", "stop", unit]):
        output, status = run(*argv)
        if status != 0:
            sys.exit(output)


def resume():
    if stopped and run("systemctl", "start", stopped)[1] == 0:
        run("systemctl", "stop", f"{namespace}.timer")


def observe():
    units = settings["units"]
    for unit, state in zip(units, run("systemctl", "is-active", *units)[0].split()):
        say("unit", f"{unit}: {state}")
    follow(["journalctl", "--follow", "--lines=all", f"--since=@{time.time():.6f}", "--output=short-unix", "--all",
            "_SYSTEMD_UNIT=containerd.service", "+", "_PID=1", *(f"UNIT={unit}" for unit in units)], journal)
    if "control" in settings["roles"]:
        log = settings["auditLog"]
        size = os.path.getsize(log) if os.path.exists(log) else 0
        follow(["tail", f"--bytes=+{size + 1}", "--follow=name", "--retry", log], audit)
    if "node" in settings["roles"]:
        follow(["ip", "-4", "monitor", "route"], route)
        follow(["nft", "monitor"], rule)
    say("done", "")
    for line in sys.stdin:
        verb, *words = json.loads(line)
        {"etcd": etcd, "request": request, "resume": resume}[verb](*words)
        say("done", "")


for number in signal.SIGALRM, signal.SIGHUP, signal.SIGTERM:
    signal.signal(number, lambda *_: sys.exit(1))
signal.alarm(settings["seconds"])
# A service that somebody else has stopped stays stopped.
stopped = settings.get("stop")
if stopped and run("systemctl", "is-active", stopped)[1] != 0:
    stopped = None
try:
    if stopped:
        stop(stopped)
    observe()
finally:
    resume()
