package io.tocsin.platform.json;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a component whose constant has its Java name in JSON, such as {@code CRITICAL}, although it has a wire name. */
@Retention(RetentionPolicy.RUNTIME)
public @interface JavaName {}
