package community.cloudy.agent.community;

import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which Cloudy a node runs. Members tell it by the tag {@value #TAG}, such as {@code
 * 2026.12.25.2224}: the time of its last commit.
 */
public record Release(String node, String version) {
  /** The tag's key. */
  public static final String TAG = Dads.RELEASE_TAG;

  private static final Pattern RELEASED = Pattern.compile("[0-9]{1,4}(\\.[0-9]{1,4}){1,3}");

  /** Tells whether {@code version} is a release's. */
  public static boolean isOne(String version) {
    return RELEASED.matcher(version).matches();
  }

  /** Returns how many living members run each version; those that tell none are {@code unknown}. */
  public static SortedMap<String, Long> count(List<Member> members) {
    return members.stream()
        .filter(member -> member.status() == MemberStatus.ALIVE)
        .map(member -> member.tags().getOrDefault(TAG, ""))
        .collect(
            Collectors.groupingBy(
                version -> isOne(version) ? version : "unknown",
                TreeMap::new,
                Collectors.counting()));
  }

  /** Returns the newest that a living member runs, if that is newer than {@code own}. */
  public static Optional<Release> newerThan(String own, List<Member> members) {
    Version mine = Version.parse(own);
    return members.stream()
        .filter(member -> member.status() == MemberStatus.ALIVE)
        .map(member -> new Release(member.name(), member.tags().getOrDefault(TAG, "")))
        .filter(release -> isOne(release.version()))
        .filter(release -> Version.parse(release.version()).compareTo(mine) > 0)
        .max(Comparator.comparing(release -> Version.parse(release.version())));
  }
}
