"""Manages the files that admit nodes and clients to a real cluster. They lie in its data folder.

    secret              nodes and clients prove to each other that they know it (handshake.py)
    cert.pem, key.pem   the certificate that a node shows in TLS, and its key
    ca.pem              optional: who has signed the certificates. Without it, all share cert.pem
    NAME.home           the node NAME runs from this folder; locked while it does

A copy of a folder has the same secret. If no node had run in the folder, the copy is another member
of the cluster; that is how a cluster is put on several machines. Otherwise it holds a second state
of some node, and must not take part. A home file tells the two apart: it contains its own inode
number, which copying changes.
"""

from __future__ import annotations

import contextlib
import ipaddress
import os
import re
import secrets
import ssl
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.runtime import lock_file, locking_folder

Endpoint = tuple[str, int]
SECRET_BYTES = 32
OTHERS_ACCESS = 0o027  # permissions that a secret must not have; its group may read it
COPY_HINT = "copy it from the folder that `spectrace run --addresses` has written"
MAKE_CERTIFICATE = (
    "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 36500 "
    "-subj /CN=spectrace -keyout key.pem -out cert.pem"
)


@dataclass(frozen=True)
class Credentials:
    """What a node or client needs for its connections. By default, a secret that nobody shares.

    `connecting`, `accepting`: the TLS contexts, if the cluster uses TLS.
    `spec`: for a node, the hash of its spec. It sends messages only to nodes with the same one.
    """

    secret: bytes = field(default=secrets.token_bytes(SECRET_BYTES), repr=False)
    connecting: ssl.SSLContext | None = None
    accepting: ssl.SSLContext | None = None
    spec: bytes = b""


def is_local(endpoints: Iterable[Endpoint]) -> bool:
    """Are all these endpoints loopback addresses?"""
    try:
        return all(h == "localhost" or ipaddress.ip_address(h).is_loopback for h, _ in endpoints)
    except ValueError:
        return False


def read_credentials(folder: Path, endpoints: Iterable[Endpoint], listens: bool) -> Credentials:
    """The credentials of a client, or of a node if it `listens`. Raises UsageError."""
    secret = _read_private(folder / "secret").strip()
    if len(secret) < SECRET_BYTES:
        raise UsageError(f"{folder / 'secret'} has fewer than {SECRET_BYTES} bytes", COPY_HINT)
    certificate, key, authority = (folder / f"{name}.pem" for name in ("cert", "key", "ca"))
    trusted = authority if authority.exists() else certificate
    if is_local(endpoints) and not trusted.exists() and not key.exists():
        return Credentials(secret)
    for file in (certificate, key) if listens else (trusted,):
        if not file.exists():
            raise UsageError(f"{file} is missing, and anything but loopback needs TLS", COPY_HINT)
    connecting = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    connecting.minimum_version = ssl.TLSVersion.TLSv1_3
    connecting.check_hostname = trusted == authority  # a shared certificate names no machine
    with _reading(trusted):
        connecting.load_verify_locations(trusted)
    if not listens:
        return Credentials(secret, connecting)
    accepting = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    accepting.minimum_version = ssl.TLSVersion.TLSv1_3
    is_encrypted = re.search(rb"BEGIN ENCRYPTED|,ENCRYPTED", _read_private(key))
    with _reading(f"{certificate} with {key.name}"):
        try:
            accepting.load_cert_chain(certificate, key, password="")  # never prompt for one
        except ssl.SSLError:
            if not is_encrypted:
                raise
            hint = f"replace it by the output of `openssl pkey -in {key}`"
            raise UsageError(f"{key} is encrypted, and a node takes no password", hint) from None
    return Credentials(secret, connecting, accepting)


@contextlib.contextmanager
def _reading(what: Path | str) -> Iterator[None]:
    try:
        yield
    except OSError as why:
        reason = why.strerror or str(why)
        raise UsageError(f"{what} cannot be read: {reason.lower()}", COPY_HINT) from None


def _read_private(file: Path) -> bytes:
    with _reading(file):
        if file.stat().st_mode & OTHERS_ACCESS:
            raise UsageError(f"other users have access to {file}", f"chmod 600 {file}")
        return file.read_bytes()


def write_secret(folder: Path) -> None:
    """Makes the folder that of a new cluster, in which no node has run. Raises OSError."""
    descriptor, temporary = tempfile.mkstemp(dir=folder)  # only its owner can read it
    with open(descriptor, "w") as file:
        file.write(secrets.token_hex(SECRET_BYTES) + "\n")
        file.flush()
        os.fsync(descriptor)
    os.replace(temporary, folder / "secret")
    for home in list_homes(folder):
        if not _is_original(home):
            home.unlink()


def renew_secret(folder: Path) -> None:
    """Like `write_secret`, but keeps a file that its user has put there. Raises OSError."""
    if re.fullmatch(rb"[0-9a-f]{64}\n", (folder / "secret").read_bytes()):
        write_secret(folder)


def write_certificate(folder: Path) -> None:
    """Makes a self-signed certificate, unless the folder has files for TLS. Raises UsageError."""
    if any((folder / f"{name}.pem").exists() for name in ("cert", "key", "ca")):
        return
    with tempfile.TemporaryDirectory(dir=folder) as private:
        try:  # the standard library cannot make one
            subprocess.run(MAKE_CERTIFICATE.split(), cwd=private, capture_output=True, check=True)
        except OSError, subprocess.CalledProcessError:
            raise UsageError(
                "anything but loopback needs TLS, and `openssl` could not make a certificate",
                f"install it, or put cert.pem and key.pem into {folder}",
            ) from None
        Path(private, "key.pem").chmod(0o600)
        for name in ("key.pem", "cert.pem"):
            os.replace(Path(private, name), folder / name)


def list_homes(folder: Path) -> list[Path]:
    """The home files of the nodes that have run in this folder, or in the one that it copies."""
    return list(folder.glob("*.home"))


def _identify(home: Path) -> bytes:
    # without the device, whose number may change when the machine restarts
    return f"{home.parent.stat().st_ino} {home.stat().st_ino}\n".encode()


def _is_original(home: Path) -> bool:
    try:
        # An empty file is one that `claim_home` has just created.
        return home.read_bytes() in (b"", _identify(home))
    except OSError:
        return False


def is_copy(folder: Path) -> bool:
    """Is the folder a copy of one in which nodes had run, and has none run in the copy since?"""
    homes = list_homes(folder)
    return bool(homes) and not any(map(_is_original, homes))


@contextlib.contextmanager
def claim_home(folder: Path, name: str) -> Iterator[None]:
    """Marks the folder as the one of a node, which runs during the block.

    Raises UsageError if it is a copy, and BlockingIOError if the node is running.
    """
    home = folder / f"{name}.home"
    with contextlib.ExitStack() as stack:
        with locking_folder(folder):  # not while the secret is replaced
            descriptor = os.open(home, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o666)
            stack.callback(os.close, descriptor)
            if not _is_original(home):
                raise UsageError(
                    f"{folder} is a copy of a folder in which {name} has run; if {name} has moved "
                    f"here, and will never run there again, delete {home}"
                )
            lock_file(descriptor, wait=False)
            if not home.stat().st_size:
                os.write(descriptor, _identify(home))
        yield
