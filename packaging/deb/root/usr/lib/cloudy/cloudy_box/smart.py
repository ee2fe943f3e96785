"""Reads a disk's SMART report, and judges it. packaging/bench/smart tries that on public reports."""
import json
import re

from .system import Json, run

BAD_SECTORS = {"Current_Pending_Sector", "Offline_Uncorrectable"}
# Percent of an SSD's rated life.
LEAST_LIFE = 5
# Of a hard disk. Flash retires blocks all its life, and says so by other attributes.
MOST_REALLOCATED = 100
# By how much a counter of the past may rise. One physical sector can count as eight.
MOST_GROWTH = {"Reallocated_Sector_Ct": 8, "Reported_Uncorrect": 0}
NVME_TOO_HOT = 0b10
BAD = ("worn", "failing")


def report(device: str, wake: bool) -> Json:
    def ask(*options: str) -> Json:
        text = run("smartctl", "--json", "--info", "--health", "--attributes", *options,
                   "--nocheck=" + ("never" if wake else "standby"), device, check=False)
        return dict(json.loads(text or "{}"))

    found = ask()
    # Most enclosures that smartctl does not know speak this standard.
    return ask("--device=sat") if says(found, "Unknown USB bridge") else found


def says(found: Json, pattern: str) -> bool:
    return any(re.search(pattern, it["string"]) for it in found.get("smartctl", {}).get("messages", []))


def is_asleep(found: Json) -> bool:
    return "smart_status" not in found and says(found, "Device is in .* mode")


def attributes(found: Json) -> list[Json]:
    return list(found.get("ata_smart_attributes", {}).get("table", []))


def count(row: Json) -> int:
    """The raw value packs several numbers on some disks; its text begins with the one that is meant."""
    number = re.match(r"\d+", row["raw"]["string"])
    return int(number[0]) if number else 0


def counters(found: Json) -> dict[str, int]:
    """Returns those whose rise is a sign of wear."""
    is_flash = found.get("rotation_rate") == 0  # Old hard disks tell no rate.
    return {row["name"]: count(row) for row in attributes(found)
            if row["name"] in MOST_GROWTH and not (is_flash and row["name"] == "Reallocated_Sector_Ct")}


def is_used_up(row: Json) -> bool:
    """Some controllers report a constant 0 under these names, and others count 233 upwards."""
    left = row.get("value", 100)
    if row["name"] in ("Percent_Lifetime_Remain", "Perc_Rated_Life_Used"):
        return bool(left <= LEAST_LIFE)
    is_intels = row["id"] == 233 and row["name"] == "Media_Wearout_Indicator" and count(row) == 0
    return (row["name"] == "Wear_Leveling_Count" or is_intels) and 0 < left <= LEAST_LIFE


def verdict(found: Json, first: dict[str, int] | None = None) -> str:
    """Returns ok, hot, worn, failing or unknown; `first` has the disk's counters when it was first seen."""
    passed = found.get("smart_status", {}).get("passed")
    nvme = found.get("nvme_smart_health_information_log", {})
    is_nvme_hot = nvme.get("critical_warning") == NVME_TOO_HOT
    if not passed and not is_nvme_hot:
        return "unknown" if passed is None else "failing"
    failing = [row["name"] for row in attributes(found) if row.get("when_failed") == "now"]
    now = counters(found)
    signs = (
        any("Temp" not in name for name in failing),
        any(row["name"] in BAD_SECTORS and count(row) or is_used_up(row) for row in attributes(found)),
        now.get("Reallocated_Sector_Ct", 0) >= MOST_REALLOCATED,
        any(now[name] - (first or now).get(name, now[name]) > MOST_GROWTH[name] for name in now),
        nvme.get("media_errors"),
        nvme.get("percentage_used", 0) >= 100 - LEAST_LIFE)
    return "worn" if any(signs) else "hot" if failing or is_nvme_hot else "ok"


def noted(found: Json, earlier: Json) -> Json:
    """Returns what is kept of a disk after a report: its health, and its first counters."""
    first = {**counters(found), **earlier.get("counters", {})}
    health, before = verdict(found, first), earlier.get("health")
    # A bad disk does not recover by no longer answering, and a good one does not wear by sleeping.
    if health == "unknown" and (before in BAD or before == "ok" and is_asleep(found)):
        health = str(before)
    return {"health": health, "counters": first}
