"""A tenant on a complete box, whose agent is not root and runs in systemd's sandbox."""
import re
import shlex
import time

from lab.box import Box

from ..expect import lacks, says, sees, soon, succeeds
from .lan import PASSWORD, Lan, add_httpd_image, run_install_script, setup_code

STACK, INDEX = "maria-static-site", "/usr/local/apache2/htdocs/index.html"
WITH_PASSWORD = "--password-file /root/password"


def offer_hosting(lan: Lan) -> Box:
    box = lan.bare_box("host", lan.at(3))
    lan.set_up(box, setup_code(run_install_script(box)))
    add_httpd_image(box)
    soon(sees, box, "attic")
    box.sh(f"""echo {PASSWORD} >password; cloudy module enable bind; cloudy module enable web
        cloudy module config web trusted=true; cloudy web root create root.p12 {WITH_PASSWORD}""")
    soon(succeeds, box, f"cloudy web sign attic --root root.p12 {WITH_PASSWORD}")
    soon(succeeds, box, "cloudy hosting offer --memory 256m --cpus 1 --disk 256m"
         " --total-memory 1g --total-cpus 2 --total-disk 1g")
    box.sh(f"cloudy user add maria --role tenant {WITH_PASSWORD}")
    return box


def in_app(script: str) -> str:
    return f"docker exec $(docker ps -qf name={STACK}) bash -c {shlex.quote(script)}"


def is_confined(box: Box) -> None:
    """The app can neither exceed her disk nor reach the node."""
    says(box, in_app("head -c 300M /dev/zero >/large; rm /large"), "No space")
    box.sh(in_app(f"timeout 3 bash -c 'exec 3<>/dev/tcp/{box.ip}/7000'; [ $? = 124 ]"))


def test_hosting(lan: Lan) -> None:
    box = offer_hosting(lan)
    visit = f"curl -fsk --resolve '*:443:{box.ip}' https://{STACK}.attic.cloudy.internal/"
    maria = f"HOME=/root/maria cloudy --api https://{box.ip}:7000 --ca /var/lib/cloudy/tls/node.pem"
    box.sh(f"{maria} login maria {WITH_PASSWORD}; {maria} app install static-site --for everybody")
    box.sh(in_app(f"echo tomatoes >{INDEX}"))
    soon(says, box, visit, "tomatoes")
    is_confined(box)

    backup = re.findall(f"{STACK}_[0-9TZ]+", box.sh(f"{maria} backup create {STACK} 2>&1"))[0]
    box.sh(in_app(f"echo weeds >{INDEX}"))
    box.sh(f"{maria} backup restore {backup} --replace")
    soon(says, box, visit, "tomatoes")
    box.sh(f"{maria} hosting download {STACK} site.zip")

    box.cut_power()
    rebooted = int(time.time())
    box.power_on()
    soon(says, box, visit, "tomatoes")
    is_confined(box)
    lacks(box, f"journalctl -t cloudy-box --since @{rebooted}", "refused")
    box.sh(f"{maria} stack rm {STACK} --data --no-backup")
