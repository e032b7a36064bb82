package io.tocsin.connect;

import static org.awaitility.Awaitility.await;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ConnectorVertxTest {
    @Test
    void connectionToAServerThatNeverAnswersIsClosed(Vertx vertx) throws Exception {
        Promise<Void> closed = Promise.promise();
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(request -> {}).closeHandler(end -> closed.tryComplete()))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
        HttpClient client = new ConnectorVertx(
                        ConnectFixtures.connector(vertx), Duration.ofMillis(200), ClientTlsSettings.DEFAULT)
                .createHttpClient(new HttpClientOptions());
        RequestOptions options =
                new RequestOptions().setHost("127.0.0.1").setPort(port).setURI("/");
        // the limit can pass before a busy machine has connected
        await().until(() -> client.request(options).await(60, TimeUnit.SECONDS), request -> true)
                .send();
        closed.future().await(60, TimeUnit.SECONDS);
    }
}
