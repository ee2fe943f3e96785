"""Checks of a host. Each raises a Failure, and none passes because the host or its agent is down."""
from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable

from lab import Failure, Host, until


def soon(check: Callable[..., object], host: Host, *arguments: str) -> None:
    """Waits until a check passes."""
    def passes() -> bool:
        check(host, *arguments)
        return True

    until(" ".join([host.name, check.__name__, *arguments]), passes)


def _require(host: Host, script: str, what: str, is_right: Callable[[int, str], object]) -> str:
    both = host.sh(f"code=0; sh -ec {shlex.quote(script)} 2>&1 || code=$?; printf '\\n%s' $code")
    output, _, code = both.rpartition("\n")
    if not is_right(int(code), output):
        raise Failure(f"{host.name}: {script} should {what}, but exits with {code}: {output[-1500:]}")
    return output


def succeeds(host: Host, script: str) -> None:
    host.sh(script)


def says(host: Host, script: str, pattern: str) -> str:
    """With any exit code."""
    return _require(host, script, f"print {pattern}", lambda _, said: re.search(pattern, said, re.M))


def fails(host: Host, script: str, reason: str) -> str:
    return _require(host, script, f"fail with {reason}",
                    lambda code, said: code and re.search(reason, said, re.M))


def lacks(host: Host, script: str, pattern: str) -> None:
    _require(host, script, f"succeed without {pattern}",
             lambda code, said: not code and not re.search(pattern, said, re.M))


def never(host: Host, script: str) -> None:
    """It answers no as test, grep and pgrep do: with 1, and without a word."""
    _require(host, script, "answer no", lambda code, said: code == 1 and not said)


def tells(host: Host, path: str, text: str) -> None:
    """The API's answer has that text, as JSON without blanks."""
    answer = json.dumps(host.api(f"/v1/{path}"), separators=(",", ":"))
    if text not in answer:
        raise Failure(f"{host.name}: {path} lacks {text}: {answer[:1500]}")


def has(host: Host, path: str, field: str, value: str) -> None:
    answer = host.api(f"/v1/{path}")
    if answer.get(field) != value:
        raise Failure(f"{host.name}: {field} of {path} is not {value}: {str(answer)[:1500]}")


def has_no_issue(host: Host, prefix: str) -> None:
    if found := [it for it in host.api("/v1/issues")["issues"] if f'"{prefix}' in json.dumps(it)]:
        raise Failure(f"{host.name} has {found}")


def sees(host: Host, node: str, status: str = "alive") -> None:
    members = {it["name"]: it["status"] for it in host.api("/v1/members")["members"]}
    if members.get(node) != status:
        raise Failure(f"{host.name} sees {members}")


def serves(host: Host, module: str) -> None:
    has(host, f"modules/{module}", "phase", "running")
    has(host, f"modules/{module}", "health", "ok")


def main_pid(host: Host, unit: str = "cloudy") -> str:
    """Of a unit that is ready."""
    return host.sh(f"systemctl show -P MainPID {unit} | grep -vx 0; systemctl -q is-active {unit}").strip()


def replaces_agent(host: Host, pid: str) -> None:
    if main_pid(host) == pid:
        raise Failure(f"{host.name} still runs the agent {pid}")
