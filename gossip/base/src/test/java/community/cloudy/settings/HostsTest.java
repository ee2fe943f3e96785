package community.cloudy.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HostsTest {
  @ParameterizedTest
  @CsvSource({
    "www.example.net, www.example.net",
    "WWW.Example.NET., www.example.net",
    "' hort ', hort",
    "_sip._tcp.example.net, _sip._tcp.example.net",
    "València.guifi.net, xn--valncia-4xa.guifi.net",
    "Vale\u0300ncia.guifi.net, xn--valncia-4xa.guifi.net",
    "ESPAÑA.example, xn--espaa-rta.example",
  })
  void namesAreAsDnsCarriesThem(String text, String name) {
    assertThat(Hosts.name(text)).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "a..b", "-a", "a b", "http://a", "*.a", "a\nb"})
  void noNameIsRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Hosts.name(text))
        .withMessage("must be a name such as www.example.net");
  }

  @Test
  void labelsAndNamesHaveTheLengthsOfDns() {
    String label = "a".repeat(63);
    assertThat(Hosts.name(label + "." + label)).hasSize(127);
    assertThatIllegalArgumentException().isThrownBy(() -> Hosts.name(label + "a"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Hosts.name(String.join(".", label, label, label, label)));
    assertThatIllegalArgumentException().isThrownBy(() -> Hosts.name("è".repeat(100_000)));
  }

  @ParameterizedTest
  @CsvSource({
    "' 10.1.2.3 ', 10.1.2.3",
    "[fd00::1], fd00:0:0:0:0:0:0:1",
    "::ffff:10.1.2.3, 10.1.2.3",
  })
  void addressesAreReadWithWhatIsAroundThem(String text, String address) {
    assertThat(Hosts.address(text).getHostAddress()).isEqualTo(address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10.1.2", "10.1.2.300", "localhost", "fd00::1::2", "10.1.2.3:53"})
  void namesAreNoAddresses(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Hosts.address(text))
        .withMessage("must be an address such as 10.1.2.3 or fd00::1");
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.0.0.0/8",
    "10.1.2.3/24, 10.1.2.0/24",
    "10.1.2.0/255.255.255.224, 10.1.2.0/27",
    "0.0.0.0/0, 0.0.0.0/0",
    "10.1.2.3, 10.1.2.3",
    "10.1.2.3/32, 10.1.2.3",
    "fd00::5/8, fd00::/8",
    "::1, ::1",
    "2001:db8:0:0:1::5/80, 2001:db8:0:0:1::/80",
  })
  void networksAreReadByAnyOfTheirAddresses(String text, String network) {
    assertThat(Network.parse(text)).hasToString(network);
    assertThat(Network.parse(network)).isEqualTo(Network.parse(text));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/33, must have a length from 0 to 32 after the /",
    "10.0.0.0/255.0.255.0, must have a length from 0 to 32 after the /",
    "10.0.0.0/, must have a length from 0 to 32 after the /",
    "fd00::/129, must have a length from 0 to 128 after the /",
    "example.net/24, must be a network such as 10.0.0.0/8 or fd00::/8",
  })
  void noNetworkIsRefused(String text, String message) {
    assertThatIllegalArgumentException().isThrownBy(() -> Network.parse(text)).withMessage(message);
  }

  @Test
  void networksHoldTheirAddressesOnly() {
    Network network = Network.parse("10.1.2.0/27");
    assertThat(network.holds(Hosts.address("10.1.2.31"))).isTrue();
    assertThat(network.holds(Hosts.address("10.1.2.32"))).isFalse();
    assertThat(network.holds(Hosts.address("fd00::1"))).isFalse();
  }
}
