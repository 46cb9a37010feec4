"""on-node.py TRIAL: runs as root on a node, with a driver of its own on the real pool. Fails with an exception."""
import hashlib, os, random, shutil, signal, struct, subprocess, sys, tempfile, time
from concurrent.futures import ThreadPoolExecutor

work = tempfile.mkdtemp(dir="/var/tmp")
staging, driver = work + "/staging", None
interruption = "STOP" if sys.argv[1] == "racer" else "KILL"
os.mkdir(staging)
os.mkdir(work + "/bin")
for name in "rbd ceph mkfs.ext4 e2fsck mount umount resize2fs dd".split():
    with open(f"{work}/bin/{name}", "w") as file:
        file.write(f"""#!/bin/sh
{shutil.which(name)} "$@"; status=$?
left=$(cat {work}/left) && echo $((left - 1)) > {work}/left
test "$left" != 1 || kill -{interruption} $PPID
exit $status
""")
    os.chmod(file.name, 0o755)


def run(*argv):
    return subprocess.run(argv, check=True, stdout=subprocess.PIPE, text=True).stdout


def interrupt_after(commands):
    with open(work + "/left", "w") as file:
        file.write(str(commands))


def start():
    global driver
    interrupt_after(0)
    driver = subprocess.Popen(["csi-rbd", "--node=trial-" + os.uname().nodename, "--runtime=" + work,
                               "--plugins=" + work],
                              env={"PATH": f"{work}/bin:{os.environ['PATH']}"}, stderr=subprocess.DEVNULL)
    time.sleep(1.5)


def message(fields):
    """Protocol buffers, as far as these short requests need them."""
    def number(n):
        return bytes([n]) if n < 128 else bytes([n % 128 + 128]) + number(n // 128)
    data = b""
    for key, value in fields.items():
        if isinstance(value, int):
            data += number(key * 8) + number(value)
        else:
            value = value.encode() if isinstance(value, str) else message(value)
            data += number(key * 8 + 2) + number(len(value)) + value
    return data


def call(method, fields):
    """Returns what is wrong, or an empty text."""
    body = message(fields)
    socket = "rbd.csi.kfs.sock" if method.startswith("Node") else "csi.sock"
    said = subprocess.run([
        "curl", "--silent", "--http2-prior-knowledge", "--unix-socket", f"{work}/{socket}", "--dump-header", "-",
        "--output", "/dev/null", "--header", "content-type: application/grpc", "--data-binary", "@-",
        "http://localhost/csi.v1." + method,
    ], input=struct.pack(">BI", 0, len(body)) + body, stdout=subprocess.PIPE).stdout.decode()
    return "" if "grpc-status: 0" in said else said or "no answer"


EXT4 = {2: {1: "ext4"}, 3: {1: 1}}


def create(name, source=None):
    origin = {6: {2: {1: "volume." + source}}} if source else {}
    return call("Controller/CreateVolume", {1: name, 2: {1: 16 << 20}, 3: EXT4, **origin})


def stage(name):
    return call("Node/NodeStageVolume", {1: "volume." + name, 3: staging, 4: EXT4})


def unstage(name):
    return call("Node/NodeUnstageVolume", {1: "volume." + name, 2: staging})


def delete(name):
    return call("Controller/DeleteVolume", {1: "volume." + name})


def must(*results):
    assert not any(results), results


def append(text):
    assert os.path.ismount(staging)
    with open(staging + "/file", "a+") as file:
        file.write(text)
        file.seek(0)
        return file.read()


def leftovers():
    return [run("rbd", *command) for command in (
        ["ls", "block"], ["trash", "ls", "--all", "block"], ["device", "list"])]


def killed():
    def survives(commands, work, *args):
        interrupt_after(commands)
        was_killed = work(*args) == "no answer"
        interrupt_after(0)
        if was_killed:
            driver.wait(10)
            start()
        must(work(*args))
        return was_killed

    kills, commands = [True], 0
    while any(kills[-6:]):
        commands += 1
        kills += [survives(commands, create, "trial-a"), survives(commands, stage, "trial-a")]
        append("kept")
        kills += [survives(commands, unstage, "trial-a"), survives(commands, create, "trial-b", "trial-a"),
                  survives(commands, delete, "trial-a")]
        must(stage("trial-b"))
        assert append("") == "kept"
        must(unstage("trial-b"))
        kills += [survives(commands, delete, "trial-b")]
    print(f"the driver was killed {sum(kills) - 1} times, after each of up to {commands - 1} commands")


def superblock():
    def contents():
        return hashlib.sha256(subprocess.check_output(["rbd", "export", "--no-progress", image, "-"])).digest()

    image = "block/volume.trial-a"
    must(create("trial-a"))
    device = run("rbd", "device", "map", image, "--options=ms_mode=secure").strip()
    run("dd", "if=/dev/zero", "of=" + device, "bs=64k", "count=1", "oflag=direct", "status=none")
    run("rbd", "device", "unmap", device)
    before = contents()
    assert "needs a repair by hand" in stage("trial-a")
    assert contents() == before
    must(delete("trial-a"))


def generations():
    names = [f"trial-{n}" for n in range(21)]
    for n, name in enumerate(names):
        must(create(name, names[n - 1] if n else None), stage(name))
        assert append("x") == "x" * (n + 1)
        must(unstage(name))
    random.Random(1).shuffle(names)
    for n, name in enumerate(names):
        if n % 4 == 3:
            must(stage(name))
            assert append("") == "x" * (int(name[6:]) + 1)
            must(unstage(name))
        must(delete(name))


def racer():
    """Obeys racing.ts, which sends a line for each answer."""
    name, pool, staged = "trial-a", ThreadPoolExecutor(), None

    def is_paused():
        with open(f"/proc/{driver.pid}/stat") as file:
            return file.read().split()[2] == "T"

    def outcome():
        while not staged.done():
            if is_paused():
                return "paused"
            time.sleep(0.2)
        interrupt_after(0)
        return "mounted" if os.path.ismount(staging) else "refused"

    def begin(commands):
        nonlocal staged
        interrupt_after(commands)
        staged = pool.submit(stage, name)
        return outcome()

    def resume():
        driver.send_signal(signal.SIGCONT)
        staged.result()
        return outcome()

    def vanish():
        """Leaves the lock behind, as a machine does that loses its power."""
        device = run("findmnt", "--noheadings", "--output=SOURCE", staging).strip()
        run("umount", staging)
        run("rbd", "device", "unmap", device)

    orders = {"create": lambda: must(create(name)), "stage": begin, "resume": resume, "append": append,
              "vanish": vanish, "delete": lambda: must(delete(name))}
    print("ready", flush=True)
    for line in sys.stdin:
        order, *arguments = line.split()
        print(orders[order](*arguments), flush=True)


at_first = leftovers()
start()
try:
    {"killed": killed, "superblock": superblock, "generations": generations, "racer": racer}[sys.argv[1]]()
    for name in set(run("rbd", "ls", "block").split()) - set(at_first[0].split()):
        if name.startswith("trash."):
            run("rbd", "rm", "--no-progress", "--rbd_move_parent_to_trash_on_remove=true", "block/" + name)
    assert leftovers() == at_first, leftovers()
finally:
    driver.kill()
shutil.rmtree(work)
