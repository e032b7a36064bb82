package io.tocsin.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class ConnectErrorTest {
    @Test
    void faultsOfTheNetworkAreWordedWithoutTheClassOfTheException() {
        assertThat(ConnectError.words(new SocketException("Connection reset"))).isEqualTo("the connection was reset");
        assertThat(ConnectError.words(new SocketException("Network is unreachable: /10.0.0.5:9100")))
                .isEqualTo("the network is unreachable");
        assertThat(ConnectError.words(new ConnectException("finishConnect(..) failed: No route to host")))
                .isEqualTo("there is no route to the host");
        assertThat(ConnectError.words(new IllegalStateException("odd"))).isEqualTo("IllegalStateException: odd");
    }
}
