package community.cloudy.services.web.certificates;

import java.util.List;
import java.util.stream.Stream;

/**
 * Top-level domains that the community's CA excludes. Apple's verifier lets a CA widen the names
 * that it is permitted, but not undo an exclusion. It refuses chains with 1,024 exclusions or more,
 * so not every domain fits. Nodes compare this list byte for byte: it must not change.
 */
final class PublicDomains {
  private static final String ALL =
      """
      com net org edu gov mil int arpa info biz name pro mobi coop app dev page cloud online site
      shop store tech xyz top club live link email bank social apple google goog amazon aws
      microsoft cat eus gal ac ad ae af ag ai al am ao aq ar as at au aw ax az ba bb bd be bf bg
      bh bi bj bl bm bn bo bq br bs bt bv bw by bz ca cc cd cf cg ch ci ck cl cm cn co cr cu cv cw
      cx cy cz de dj dk dm do dz ec ee eg eh er es et eu fi fj fk fm fo fr ga gb gd ge gf gg gh gi
      gl gm gn gp gq gr gs gt gu gw gy hk hm hn hr ht hu id ie il im in io iq ir is it je jm jo jp
      ke kg kh ki km kn kp kr kw ky kz la lb lc li lk lr ls lt lu lv ly ma mc md me mf mg mh mk ml
      mm mn mo mp mq mr ms mt mu mv mw mx my mz na nc ne nf ng ni nl no np nr nu nz om pa pe pf pg
      ph pk pl pm pn pr ps pt pw py qa re ro rs ru rw sa sb sc sd se sg sh si sj sk sl sm sn so sr
      ss st su sv sx sy sz tc td tf tg th tj tk tl tm tn to tr tt tv tw tz ua ug uk um us uy uz va
      vc ve vg vi vn vu wf ws ye yt za zm zw
      """;

  private PublicDomains() {}

  /** Returns all but the one that {@code zone} is in. */
  static List<String> outside(String zone) {
    return Stream.of(ALL.split("\\s+")).filter(top -> !("." + zone).endsWith("." + top)).toList();
  }
}
