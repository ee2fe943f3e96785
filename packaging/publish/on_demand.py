"""The tests that only a release runs, as shell commands for a built clone; the longest come first."""
LAB = "pytest-3 -s packaging/scenarios/"
LAST = "last=$(packaging/publish/released last)\n"
ALL = "all=$(packaging/publish/released all)\n"

SCENARIOS = {
    # About one home each: together they take hours, and only a stage that has passed is remembered.
    **{f"all-pairs-{it}": f"{LAB}test_life.py --all-pairs --part={it}/9" for it in range(1, 10)},
    "upgrade": LAB + 'test_upgrade.py --repository="$OUT"',
    "life": LAB + "test_life.py",
    "networks": LAB + "networks/test_matrix.py::test_network",
    "real-apps": "packaging/test-apps",
    "debian-13": LAB + "install --suite=trixie -k 'test_package or usb_disk or tutorial or box_care'",
    **{it: f"{LAB}install/test_{it}.py" for it in ("hosting", "rollout", "needs")},
    "failover": LAST + f'packaging/test-app-roots all; {LAB}networks/test_failover.py --older "$last/tree"',
    "half-alive": LAB + "networks/test_half_alive.py",
    "older-nodes":
        ALL + LAB + "networks/test_matrix.py::test_beside_releases --releases $(printf '%s/tree ' $all)",
    "homes": LAST + LAB + 'test_homes.py --older "$last/tree"',
    "access-upgrade":
        ALL + LAB + 'test_access_upgrade.py --released-package "$(echo "$all" | grep 298a2d0)/cloudy.deb"',
    **{it: f"{LAB}test_{it}.py" for it in "boot cuts sandbox manual refusals checks".split()},
    "mutation": "packaging/mutation/run",
    "arm64": "packaging/test-arm64",
}
