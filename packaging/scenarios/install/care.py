"""Asks for the actions of the root service, as the dashboard does."""
from lab import Failure
from lab.box import Box

from ..home import await_job, finish


def care(box: Box, path: str, **arguments: object) -> None:
    finish(box, box.api(f"/v1/box/{path}", arguments))


def is_refused(box: Box, path: str, code: str, **arguments: object) -> None:
    job = await_job(box, box.api(f"/v1/box/{path}", arguments))
    if job["state"] == "done" or code not in str(job):
        raise Failure(f"{path} is not refused with {code}: {job}")
