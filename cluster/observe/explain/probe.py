"""Lists a machine's files, units, processes, and listening sockets. Runs there as root, in /, and changes nothing.

This file decides what leaves the machine. A file is compared here, with digests that the workstation has sent. The
answer has no contents but those of the image's public files, no digest of a small unknown file, no process
arguments, and no unit descriptions, which for a transient unit are its command line. inventory.ts has both formats.
"""
import difflib
import fcntl
import grp
import hashlib
import json
import mmap
import os
import pwd
import socket
import stat
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from typing import Any

Record = dict[str, Any]

MOST_TEXT = 16 * 1024
MOST_COMPARED_TEXT = 2**20
# A digest would let somebody guess a short secret. Hashing a disk image would take minutes.
DIGESTED = range(2**20, 2**28)
LEAST_DIGESTED_BINARY = 4096
# An unknown directory with more entries is reported as a whole.
MOST_UNKNOWN = 200


def here(path: str) -> str:
    return "." + path


def read(path: str) -> str:
    try:
        with open(here(path), errors="replace") as file:
            return file.read()
    except OSError:
        return ""


def names_in(path: str) -> list[str]:
    try:
        return sorted(os.listdir(here(path)))
    except OSError:
        return []


def link_at(path: str) -> str:
    try:
        return os.readlink(here(path))
    except OSError:
        return ""


def status_of(path: str) -> os.stat_result | None:
    try:
        return os.lstat(here(path))
    except (OSError, ValueError):
        return None


@cache
def name_of(number: int, is_group: bool = False) -> str:
    try:
        return grp.getgrgid(number).gr_name if is_group else pwd.getpwuid(number).pw_name
    except KeyError:
        return str(number)


@cache
def image_time() -> int:
    """The image's files all have one ctime, which any write, chmod, or rename replaces with the present."""
    witnesses = map(status_of, ["/usr/lib/os-release", "/usr/bin/env", "/etc/host.conf"])
    return min((status.st_ctime_ns for status in witnesses if status), default=0)


def is_untouched(status: os.stat_result | None) -> bool:
    return status is not None and status.st_ctime_ns <= image_time()


class Packages:
    """dpkg's lists and digests, and ucf's for the configuration files that a package's script installs."""

    def __init__(self) -> None:
        self.owner: dict[str, str] = {}
        self.md5: dict[str, str] = {}
        self.about: dict[str, Record] = {}
        self.lists: dict[str, str] = {}
        for entry in names_in("/var/lib/dpkg/info"):
            if entry.endswith(".list"):
                name = entry.removesuffix(".list").split(":")[0]
                self.lists[name] = f"/var/lib/dpkg/info/{entry}"
                self.owner.update(dict.fromkeys(read(self.lists[name]).splitlines(), name))
        for paragraph in read("/var/lib/dpkg/status").split("\n\n"):
            self.add(paragraph.splitlines())
        for name, _, path in (line.partition(" ") for line in read("/var/lib/ucf/registry").splitlines()):
            self.owner[path.strip()] = name
        for md5, _, path in (line.partition("  ") for line in read("/var/lib/ucf/hashfile").splitlines()):
            self.md5[path] = md5

    def add(self, lines: list[str]) -> None:
        fields = dict(line.split(": ", 1) for line in lines if ": " in line and line[0] != " ")
        self.md5.update(line.split()[:2] for line in lines if line.startswith(" /etc/") and " " in line.strip())
        name = fields.get("Package", "")
        if name in self.lists:
            self.about[name] = {
                "version": fields.get("Version", ""),
                "summary": fields.get("Description", ""),
                "inImage": is_untouched(status_of(self.lists[name])),
            }

    def md5_of(self, path: str) -> str | None:
        if path not in self.md5 and self.owner.get(path) in self.lists:
            sums = read(self.lists[self.owner[path]].removesuffix("list") + "md5sums")
            self.md5.update(("/" + line[34:], line[:32]) for line in sums.splitlines())
        return self.md5.get(path)


def walk(path: str, device: int, known: set[str]) -> Iterator[tuple[str, os.stat_result]]:
    """Yields a directory only in place of its entries: if it's a mount point, or unknown and large."""
    status = status_of(path)
    if status is None:
        return
    if not stat.S_ISDIR(status.st_mode) or status.st_dev != device:
        yield path, status
        return
    found = []
    for name in names_in(path):
        for entry in walk(f"{path}/{name}", device, known):
            found.append(entry)
            if len(found) > MOST_UNKNOWN and path not in known:
                yield path, status
                return
    yield from found


def type_of(mode: int) -> str:
    types = {stat.S_IFREG: "file", stat.S_IFLNK: "link", stat.S_IFDIR: "directory"}
    return types.get(stat.S_IFMT(mode), "special")


def describe(path: str, status: os.stat_result, request: Record, packages: Packages) -> Record:
    record = {
        "path": path,
        "type": type_of(status.st_mode),
        "mode": f"{stat.S_IMODE(status.st_mode):04o}",
        "owner": f"{name_of(status.st_uid)}:{name_of(status.st_gid, True)}",
        "size": status.st_size,
        "modified": int(status.st_mtime),
        "untouched": is_untouched(status),
    }
    if path in packages.owner:
        record["package"] = packages.owner[path]
    if record["type"] == "link":
        record["target"] = link_at(path)
    # Reading a file of /proc, /sys, or a network file system can block, or have effects.
    if record["type"] == "file" and not path.startswith(("/proc/", "/sys/", "/dev/")):
        try:
            record |= examine(path, status, request, packages)
        except OSError:
            record["unreadable"] = True
    return record


def examine(path: str, status: os.stat_result, request: Record, packages: Packages) -> Record:
    expected = request["expected"].get(path, {})
    untouched = is_untouched(status)
    is_asked = path == request.get("asked")
    if untouched and status.st_size > MOST_TEXT and not expected and not is_asked:
        return {}
    with open(os.open(here(path), os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
        if os.fstat(file.fileno()).st_ctime_ns != status.st_ctime_ns:
            raise OSError("it has just been replaced")

        def digest(algorithm: str) -> str:
            result = hashlib.new(algorithm)
            for block in blocks_of(file.fileno(), status.st_size):
                result.update(block)
            return result.hexdigest()

        head = next(blocks_of(file.fileno(), status.st_size), b"")
        is_binary = b"\0" in head
        is_large = status.st_size >= (LEAST_DIGESTED_BINARY if is_binary else DIGESTED.start)
        tells_digest = is_large and (is_asked or status.st_size < DIGESTED.stop)
        found: Record = {"binary": True} if is_binary else {}
        if tells_digest or expected.get("digests"):
            sha256 = digest("sha256")
            if tells_digest or sha256 in expected["digests"]:
                found["sha256"] = sha256
            elif "text" in expected and not is_binary and not untouched:
                found["edits"] = edits(expected["text"], head.decode(errors="replace"))
        is_public = untouched and status.st_mode & stat.S_IROTH and (expected or path in packages.owner)
        if is_public and status.st_size <= MOST_TEXT and not is_binary:
            found["text"] = head.decode(errors="replace")
        if not untouched and (md5 := packages.md5_of(path)):
            found["asPackaged"] = md5 == digest("md5")
        return found


def blocks_of(descriptor: int, size: int) -> Iterator[bytes]:
    """Reads a large file past the page cache, because the kubelet counts pages that were read twice as used memory."""
    if size >= MOST_COMPARED_TEXT:
        # Not every file system has direct I/O.
        with suppress(OSError):
            fcntl.fcntl(descriptor, fcntl.F_SETFL, os.O_DIRECT)
    # Direct I/O needs an aligned buffer.
    with mmap.mmap(-1, MOST_COMPARED_TEXT) as buffer:
        for offset in range(0, size, len(buffer)):
            yield buffer[:os.preadv(descriptor, [buffer], offset)]


def edits(expected: str, actual: str) -> list[Record]:
    """Where the texts differ, as numbers only."""
    matcher = difflib.SequenceMatcher(None, expected.split("\n"), actual.split("\n"), autojunk=False)
    return [
        {"line": start, "removed": end - start, "added": to - since}
        for tag, start, end, since, to in matcher.get_opcodes()
        if tag != "equal"
    ]


def units() -> list[Record]:
    command = ["systemctl", "list-units", "--output=json", "--type=service,socket,timer,path,mount,automount,swap,scope"]
    listed = json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE, timeout=60).stdout)
    return [{"name": unit["unit"], "state": unit["sub"]} for unit in listed]


def processes() -> Iterator[Record]:
    for pid in filter(str.isdigit, names_in("/proc")):
        # A kernel thread has no binary, and neither has a process that has just ended.
        if binary := link_at(f"/proc/{pid}/exe"):
            fields = dict(line.split(":\t", 1) for line in read(f"/proc/{pid}/status").split("\n") if ":\t" in line)
            if "Uid" in fields:
                yield {
                    "pid": int(pid),
                    "name": fields["Name"],
                    "user": name_of(int(fields["Uid"].split()[1])),
                    "binary": binary.removesuffix(" (deleted)"),
                    "cgroup": read(f"/proc/{pid}/cgroup").rpartition("0::")[2].strip(),
                }


def listeners(pids: list[int]) -> list[Record]:
    found = dict(listening())
    for pid in pids:
        for held in {link_at(f"/proc/{pid}/fd/{fd}") for fd in names_in(f"/proc/{pid}/fd")} & found.keys():
            found[held]["pids"].append(pid)
    # A socket without a process is the kernel's, unless it was closed in the meantime.
    still = dict(listening())
    return [listener for inode, listener in found.items() if inode in still]


def listening() -> Iterator[tuple[str, Record]]:
    for table, state in {"tcp": "0A", "tcp6": "0A", "udp": "07", "udp6": "07"}.items():
        for fields in map(str.split, read(f"/proc/net/{table}").splitlines()[1:]):
            if fields[3] == state:
                address, port = fields[1].split(":")
                listener = {"protocol": table[:3], "address": address_of(address), "port": int(port, 16), "pids": []}
                yield f"socket:[{fields[9]}]", listener


def address_of(text: str) -> str:
    packed = b"".join(bytes.fromhex(text[at:at + 8])[::-1] for at in range(0, len(text), 8))
    return socket.inet_ntop(socket.AF_INET if len(packed) == 4 else socket.AF_INET6, packed)


def resolved(path: str) -> str:
    """With the links in its directory followed: /bin/sh is /usr/bin/sh."""
    directory = os.path.relpath(os.path.realpath(here(os.path.dirname(path))))
    return os.path.normpath(os.path.join("/", directory, os.path.basename(path)))


def main(request: Record) -> None:
    packages = Packages()
    own = read("/proc/self/cgroup").rpartition("0::")[2].strip()
    running = list(processes())
    sockets = listeners([process["pid"] for process in running])
    holders = {pid for listener in sockets for pid in listener["pids"]}
    running = [process for process in running if process["cgroup"] != own or process["pid"] in holders]
    if "asked" in request:
        request["asked"] = resolved(request["asked"])

    known = {*request["directories"], *packages.owner}
    found: dict[str, os.stat_result] = {}
    for root in request["roots"]:
        if status := status_of(root):
            found.update(walk(root, status.st_dev, known))
    binaries = [process["binary"] for process in running if "kubepods" not in process["cgroup"]]
    for path in [*request["paths"], *binaries, *filter(None, [request.get("asked")])]:
        if path not in found and (status := status_of(path)):
            found[path] = status
    files = [describe(path, status, request, packages) for path, status in found.items()]

    used = {file.get("package") for file in files}
    answer = {
        "files": files,
        "packages": {name: about for name, about in packages.about.items() if name in used},
        "units": units(),
        "processes": running,
        "listeners": sockets,
        "pods": names_in("/var/log/pods"),
        **({"asked": request["asked"]} if "asked" in request else {}),
    }
    print("\n" + json.dumps(answer))
