"""A fixed address with each of Debian's network managers, for test_box_care."""
from lab.box import Box

from ..expect import has_no_issue, says, soon, succeeds, tells
from .care import care, is_refused
from .lan import APT, NETWORK, Lan

LEASED, WANTED = f"{NETWORK}.150", f"{NETWORK}.160"
INTERFACES = "iface eth0 inet dhcp\n"


def has_address(box: Box, address: str) -> None:
    says(box, "ip -4 -o address show eth0 | awk '{ print $4 }' | xargs", f"^{address}/24$")


def uses_dhcp(box: Box) -> None:
    has_address(box, LEASED)
    tells(box, "box", '"address_mode":"automatic"')


def lease_by_ifupdown(lan: Lan, box: Box) -> None:
    router = lan.switch
    router.sh("dnsmasq -C /dev/null --port=0 --no-ping --leasefile-ro --dhcp-authoritative --dhcp-ignore-clid"
              f" --dhcp-range={LEASED},{LEASED} --dhcp-option=option:dns-server,{router.ip}")
    box.sh(f"{APT} ifupdown {'isc-dhcp-client' if lan.suite == 'bookworm' else 'dhcpcd-base'}")
    box.sh("cat >/etc/network/interfaces; ip -4 address flush dev eth0; ifup eth0 >ifup.log 2>&1", INTERFACES)
    soon(tells, box, "issues", f"changed from {box.ip} to {LEASED}")
    is_refused(box, "address", "box-address-taken", address=router.ip)
    is_refused(box, "address", "box-other-network", address="192.0.2.7")


def stays_until_it_is_released(lan: Lan, box: Box) -> None:
    box.sh(f"systemctl start cloudy-box-revert; grep {lan.switch.ip} /etc/resolv.conf")
    has_address(box, box.ip)
    soon(has_no_issue, box, "box-address")
    care(box, "address/automatic")
    soon(uses_dhcp, box)
    assert box.sh("cat /etc/network/interfaces") == INTERFACES


def reverts_unless_confirmed(box: Box) -> None:
    soon(uses_dhcp, box)
    care(box, "address", address=WANTED)
    soon(has_address, box, WANTED)
    says(box, "systemctl show -P SubState cloudy-box-revert.timer", "waiting")
    sooner = "/run/systemd/system/cloudy-box-revert.timer.d/soon.conf"
    box.sh(f"install -Dm 644 /dev/stdin {sooner}", "[Timer]\nOnActiveSec=1\n")
    box.sh("systemctl daemon-reload; systemctl restart cloudy-box-revert.timer")
    soon(uses_dhcp, box)
    box.sh(f"rm {sooner}; rmdir $(dirname {sooner}); systemctl daemon-reload")
    is_refused(box, "address/confirm", "box-not-fixed")


def try_other_managers(box: Box) -> None:
    box.sh("cat >/etc/systemd/network/50-wired.network", "[Match]\nName=eth*\n[Network]\nDHCP=ipv4\n")
    box.sh("ifdown eth0; : >/etc/network/interfaces; systemctl start systemd-networkd")
    reverts_unless_confirmed(box)
    box.sh(f"""systemctl mask --now systemd-networkd.socket systemd-networkd; ip -4 address flush dev eth0
        {APT} network-manager""")
    soon(succeeds, box, "nmcli connection add type ethernet ifname eth0 con-name wired")
    soon(succeeds, box, "nmcli device set eth0 managed yes; nmcli connection up wired")
    reverts_unless_confirmed(box)
    box.sh("systemctl mask NetworkManager")
