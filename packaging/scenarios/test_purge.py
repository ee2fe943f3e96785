"""The package is purged from a box whose apps run, and installed again."""
from .conftest import Begin
from .plans import Plan


def test_purge_keeps_data_and_the_box_can_be_restored(begin: Begin) -> None:
    story = begin(Plan.parse("+stack-folder+volume"))
    story.tell("install")
    attic = story.home.attic
    attic.sh("cat >sheet", story.secure_off_site())
    attic.sh("dpkg --purge cloudy; systemctl restart docker")
    assert attic.sh(f"docker ps -qf name={story.apps[0].name}; find /var/lib -maxdepth 1 -name cloudy") == ""
    attic.sh("cd /var/lib/cloudy.purged-*; find stacks | grep PG_VERSION; ls backups/* identity/backups.key")
    attic.install(story.home.software.package)
    said = attic.sh(f"cloudy restore --from cellar --at {story.home.cellar.ip} --sheet sheet --yes")
    assert f"What was there before comes back with: cloudy backup restore {story.apps[1].name}_" in said
    assert all(map(story.require_open, list(story.apps))), story.faults
