"""Hosts, routers, links, disks and clocks for tests, in namespaces with no way out. Needs root."""
from .commands import Failure, until
from .host import Host, Lab

__all__ = ["Failure", "Host", "Lab", "until"]
