; made from 5d52c660a861166d03b97c711aa46e97c6790943b347f8223ea53c0cd4722008
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @truth(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, -257
  %4 = icmp eq i64 %3, 2
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %12
10:
  %11 = lshr i64 %1, 8
  br label %12
12:
  %13 = phi i64 [ %11, %10 ], [ 0, %5 ]
  ret i64 %13
}
define i64 @equal(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp eq i64 %1, %2
  br i1 %4, label %46, label %5
5:
  %6 = or i64 %2, %1
  %7 = and i64 %6, 3
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %9, label %15
9:
  %10 = add i64 %0, 304
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = inttoptr i64 %12 to ptr
  %14 = tail call i64 %13(i64 %0, i64 %1, i64 %2)
  br label %46
15:
  %16 = and i64 %1, 1
  %17 = icmp ne i64 %16, 0
  %18 = and i64 %1, 255
  %19 = icmp eq i64 %18, 10
  %20 = or i1 %17, %19
  %21 = and i64 %1, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %1, 4
  %24 = select i1 %22, i64 %23, i64 %18
  %25 = select i1 %20, i64 1, i64 %24
  %26 = and i64 %2, 1
  %27 = icmp ne i64 %26, 0
  %28 = and i64 %2, 255
  %29 = icmp eq i64 %28, 10
  %30 = or i1 %27, %29
  %31 = and i64 %2, 2
  %32 = icmp eq i64 %31, 0
  %33 = and i64 %2, 4
  %34 = select i1 %32, i64 %33, i64 %28
  %35 = select i1 %30, i64 1, i64 %34
  %36 = icmp eq i64 %25, %35
  %37 = icmp eq i64 %25, 14
  %38 = or i1 %37, %36
  %39 = icmp eq i64 %35, 14
  %40 = or i1 %39, %38
  br i1 %40, label %46, label %41
41:
  %42 = add i64 %0, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %43, align 8
  br label %46
46:
  %47 = phi i64 [ 0, %41 ], [ 1, %3 ], [ %14, %9 ], [ 0, %15 ]
  ret i64 %47
}
define i64 @equal_empty(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = xor i64 %2, %1
  %5 = and i64 %4, 7
  %6 = icmp eq i64 %5, 0
  %7 = and i64 %1, 255
  %8 = icmp eq i64 %7, 14
  %9 = or i1 %8, %6
  br i1 %9, label %15, label %10
10:
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = or i64 %13, 1
  store i64 %14, ptr %12, align 8
  br label %18
15:
  %16 = icmp eq i64 %1, %2
  %17 = zext i1 %16 to i64
  br label %18
18:
  %19 = phi i64 [ 0, %10 ], [ %17, %15 ]
  ret i64 %19
}
define i64 @equal_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %2, 255
  %5 = icmp eq i64 %4, 14
  br i1 %5, label %18, label %6
6:
  %7 = xor i64 %2, %1
  %8 = and i64 %7, 255
  %9 = icmp eq i64 %8, 0
  %10 = and i64 %1, 255
  %11 = icmp eq i64 %10, 14
  %12 = select i1 %9, i1 true, i1 %11
  br i1 %12, label %18, label %13
13:
  %14 = add i64 %0, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = or i64 %16, 1
  store i64 %17, ptr %15, align 8
  br label %21
18:
  %19 = icmp eq i64 %1, %2
  %20 = zext i1 %19 to i64
  br label %21
21:
  %22 = phi i64 [ 0, %13 ], [ %20, %18 ]
  ret i64 %22
}
define i64 @has_class(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = icmp ne i64 %4, 0
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 10
  %8 = or i1 %5, %7
  %9 = and i64 %1, 2
  %10 = icmp eq i64 %9, 0
  %11 = and i64 %1, 4
  %12 = select i1 %10, i64 %11, i64 %6
  %13 = select i1 %8, i64 1, i64 %12
  %14 = icmp eq i64 %13, %2
  br i1 %14, label %22, label %15
15:
  %16 = icmp eq i64 %6, 14
  br i1 %16, label %22, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %22
22:
  %23 = phi i64 [ 0, %17 ], [ 1, %3 ], [ 0, %15 ]
  ret i64 %23
}
define i64 @is_any_sequence(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %5, label %15
5:
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = add nsw i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = and i32 %12, 1
  %14 = icmp eq i32 %13, 0
  br i1 %14, label %15, label %23
15:
  %16 = and i64 %1, 255
  %17 = icmp eq i64 %16, 14
  br i1 %17, label %23, label %18
18:
  %19 = add i64 %0, 40
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = or i64 %21, 1
  store i64 %22, ptr %20, align 8
  br label %23
23:
  %24 = phi i64 [ 0, %18 ], [ 1, %5 ], [ 0, %15 ]
  ret i64 %24
}
define i64 @has_domain(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %2, 7
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %39
11:
  %12 = and i64 %1, 7
  %13 = icmp eq i64 %12, 4
  br i1 %13, label %22, label %14
14:
  %15 = and i64 %1, 255
  %16 = icmp eq i64 %15, 14
  br i1 %16, label %39, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %39
22:
  %23 = add i64 %0, 32
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = shl nsw i64 %1, 1
  %27 = or disjoint i64 %26, 4
  %28 = add i64 %27, %25
  %29 = inttoptr i64 %28 to ptr
  %30 = load i32, ptr %29, align 4
  %31 = zext i32 %30 to i64
  %32 = icmp eq i64 %2, %31
  br i1 %32, label %39, label %33
33:
  %34 = add i64 %0, 304
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = inttoptr i64 %36 to ptr
  %38 = tail call i64 %37(i64 %0, i64 %31, i64 %2)
  br label %39
39:
  %40 = phi i64 [ 0, %17 ], [ 0, %6 ], [ %38, %33 ], [ 0, %14 ], [ 1, %22 ]
  ret i64 %40
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @count_common_fields(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %14, label %6
6:
  %7 = and i64 %1, 255
  %8 = icmp eq i64 %7, 14
  br i1 %8, label %72, label %9
9:
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %11, align 8
  br label %72
14:
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %1, 1
  %19 = or disjoint i64 %18, 4
  %20 = add i64 %19, %17
  %21 = inttoptr i64 %20 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = zext i32 %22 to i64
  %24 = shl nuw nsw i64 %23, 1
  %25 = add nsw i64 %24, %17
  %26 = inttoptr i64 %25 to ptr
  %27 = load i32, ptr %26, align 4
  %28 = lshr i32 %27, 1
  %29 = zext nneg i32 %28 to i64
  %30 = icmp eq i64 %2, %23
  br i1 %30, label %72, label %31
31:
  %32 = icmp eq i32 %28, 0
  br i1 %32, label %38, label %48
33:
  %34 = add i64 %0, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = or i64 %36, 1
  store i64 %37, ptr %35, align 8
  br label %72
38:
  %39 = shl nsw i64 %2, 1
  %40 = add nsw i64 %17, %39
  %41 = inttoptr i64 %40 to ptr
  %42 = load i32, ptr %41, align 4
  %43 = lshr i32 %42, 1
  %44 = icmp eq i32 %28, %43
  br i1 %44, label %45, label %72
45:
  %46 = add nsw i64 %25, 8
  %47 = add nsw i64 %40, 8
  br label %53
48:
  %49 = add i64 %25, 4
  %50 = inttoptr i64 %49 to ptr
  %51 = load i32, ptr %50, align 4
  %52 = icmp eq i32 %51, 6
  br i1 %52, label %38, label %33
53:
  %54 = phi i64 [ 0, %45 ], [ %70, %69 ]
  %55 = shl nsw i64 %54, 2
  %56 = add nsw i64 %46, %55
  %57 = add nsw i64 %47, %55
  %58 = inttoptr i64 %56 to ptr
  %59 = load <8 x i32>, ptr %58, align 4
  %60 = inttoptr i64 %57 to ptr
  %61 = load <8 x i32>, ptr %60, align 4
  %62 = icmp ne <8 x i32> %59, %61
  %63 = bitcast <8 x i1> %62 to i8
  %64 = icmp eq i8 %63, 0
  br i1 %64, label %69, label %65
65:
  %66 = tail call i8 @llvm.cttz.i8(i8 %63, i1 true)
  %67 = zext nneg i8 %66 to i64
  %68 = or disjoint i64 %54, %67
  br label %72
69:
  %70 = add nuw nsw i64 %54, 8
  %71 = icmp samesign ult i64 %70, %29
  br i1 %71, label %53, label %72
72:
  %73 = phi i64 [ 0, %38 ], [ 0, %33 ], [ 0, %9 ], [ %29, %14 ], [ 0, %6 ], [ %68, %65 ], [ %70, %69 ]
  ret i64 %73
}
define i64 @calculate(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = and i64 %1, -17
  %6 = shl i64 %2, 32
  %7 = ashr i64 %6, 33
  %8 = shl i64 %3, 32
  %9 = ashr i64 %8, 33
  switch i64 %5, label %22 [
    i64 0, label %16
    i64 1, label %18
    i64 2, label %20
  ]
10:
  %11 = add i64 %0, 328
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = inttoptr i64 %13 to ptr
  %15 = tail call i64 %14(i64 %0, i64 %1, i64 %2, i64 %3)
  br label %72
16:
  %17 = add nsw i64 %9, %7
  br label %60
18:
  %19 = sub nsw i64 %7, %9
  br label %60
20:
  %21 = mul nsw i64 %9, %7
  br label %60
22:
  %23 = icmp eq i64 %5, 3
  %24 = icmp sgt i64 %9, 0
  %25 = select i1 %23, i1 %24, i1 false
  br i1 %25, label %42, label %26
26:
  %27 = icmp eq i64 %5, 4
  %28 = select i1 %27, i1 %24, i1 false
  br i1 %28, label %51, label %29
29:
  switch i64 %5, label %10 [
    i64 5, label %30
    i64 6, label %32
    i64 7, label %34
    i64 8, label %36
  ]
30:
  %31 = and i64 %9, %7
  br label %60
32:
  %33 = or i64 %9, %7
  br label %60
34:
  %35 = xor i64 %9, %7
  br label %60
36:
  %37 = and i64 %7, 4294967295
  %38 = and i64 %9, 31
  %39 = lshr i64 %37, %38
  %40 = shl nuw i64 %39, 32
  %41 = ashr exact i64 %40, 32
  br label %60
42:
  %43 = trunc nsw i64 %7 to i32
  %44 = trunc nuw nsw i64 %9 to i32
  %45 = sdiv i32 %43, %44
  %46 = sext i32 %45 to i64
  %47 = srem i32 %43, %44
  %48 = ashr i32 %47, 31
  %49 = sext i32 %48 to i64
  %50 = add nsw i64 %49, %46
  br label %60
51:
  %52 = trunc nsw i64 %7 to i32
  %53 = trunc nuw nsw i64 %9 to i32
  %54 = srem i32 %52, %53
  %55 = sext i32 %54 to i64
  %56 = xor i64 %9, %55
  %57 = icmp slt i64 %56, 0
  %58 = select i1 %57, i64 %9, i64 0
  %59 = add nsw i64 %58, %55
  br label %60
60:
  %61 = phi i64 [ %17, %16 ], [ %19, %18 ], [ %21, %20 ], [ %50, %42 ], [ %59, %51 ], [ %31, %30 ], [ %33, %32 ], [ %35, %34 ], [ %41, %36 ]
  %62 = and i64 %2, 1
  %63 = and i64 %62, %3
  %64 = icmp ne i64 %63, 0
  %65 = add i64 %61, 1073741824
  %66 = icmp ult i64 %65, 2147483648
  %67 = select i1 %64, i1 %66, i1 false
  br i1 %67, label %68, label %10
68:
  %69 = shl nsw i64 %61, 1
  %70 = and i64 %69, 4294967294
  %71 = or disjoint i64 %70, 1
  br label %72
72:
  %73 = phi i64 [ %15, %10 ], [ %71, %68 ]
  ret i64 %73
}
define i64 @add(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = shl i64 %1, 32
  %5 = ashr i64 %4, 33
  %6 = shl i64 %2, 32
  %7 = ashr i64 %6, 33
  %8 = add nsw i64 %7, %5
  %9 = and i64 %1, 1
  %10 = and i64 %9, %2
  %11 = icmp eq i64 %10, 0
  %12 = add nsw i64 %8, -1073741824
  %13 = icmp ult i64 %12, -2147483648
  %14 = select i1 %11, i1 true, i1 %13
  br i1 %14, label %15, label %20
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %24
20:
  %21 = shl nsw i64 %8, 1
  %22 = and i64 %21, 4294967294
  %23 = or disjoint i64 %22, 1
  br label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %23, %20 ]
  ret i64 %25
}
define i64 @subtract(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = shl i64 %1, 32
  %5 = ashr i64 %4, 33
  %6 = shl i64 %2, 32
  %7 = ashr i64 %6, 33
  %8 = sub nsw i64 %5, %7
  %9 = and i64 %1, 1
  %10 = and i64 %9, %2
  %11 = icmp eq i64 %10, 0
  %12 = add nsw i64 %8, -1073741824
  %13 = icmp ult i64 %12, -2147483648
  %14 = select i1 %11, i1 true, i1 %13
  br i1 %14, label %15, label %20
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %24
20:
  %21 = shl nsw i64 %8, 1
  %22 = and i64 %21, 4294967294
  %23 = or disjoint i64 %22, 1
  br label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %23, %20 ]
  ret i64 %25
}
define i64 @multiply(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = shl i64 %1, 32
  %5 = ashr i64 %4, 33
  %6 = shl i64 %2, 32
  %7 = ashr i64 %6, 33
  %8 = mul nsw i64 %7, %5
  %9 = and i64 %1, 1
  %10 = and i64 %9, %2
  %11 = icmp eq i64 %10, 0
  %12 = add nsw i64 %8, -1073741824
  %13 = icmp ult i64 %12, -2147483648
  %14 = select i1 %11, i1 true, i1 %13
  br i1 %14, label %15, label %20
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %24
20:
  %21 = shl nsw i64 %8, 1
  %22 = and i64 %21, 4294967294
  %23 = or disjoint i64 %22, 1
  br label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %23, %20 ]
  ret i64 %25
}
define i64 @less(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = and i64 %4, %2
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %14
7:
  %8 = add i64 %0, 328
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %10 to ptr
  %12 = tail call i64 %11(i64 %0, i64 10, i64 %1, i64 %2)
  %13 = lshr i64 %12, 63
  br label %19
14:
  %15 = trunc i64 %1 to i32
  %16 = trunc i64 %2 to i32
  %17 = icmp slt i32 %15, %16
  %18 = zext i1 %17 to i64
  br label %19
19:
  %20 = phi i64 [ %13, %7 ], [ %18, %14 ]
  ret i64 %20
}
define i64 @at_most(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = and i64 %4, %2
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %14
7:
  %8 = add i64 %0, 328
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %10 to ptr
  %12 = tail call i64 %11(i64 %0, i64 10, i64 %1, i64 %2)
  %13 = icmp slt i64 %12, 1
  br label %18
14:
  %15 = trunc i64 %1 to i32
  %16 = trunc i64 %2 to i32
  %17 = icmp sle i32 %15, %16
  br label %18
18:
  %19 = phi i1 [ %13, %7 ], [ %17, %14 ]
  %20 = zext i1 %19 to i64
  ret i64 %20
}
define i64 @is_between(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = and i64 %1, 1
  %6 = and i64 %5, %2
  %7 = and i64 %6, %3
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %16, label %9
9:
  %10 = trunc i64 %2 to i32
  %11 = trunc i64 %1 to i32
  %12 = icmp sgt i32 %10, %11
  br i1 %12, label %32, label %13
13:
  %14 = trunc i64 %3 to i32
  %15 = icmp sle i32 %11, %14
  br label %32
16:
  %17 = and i64 %1, 255
  %18 = icmp eq i64 %17, 14
  %19 = add i64 %0, 328
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = inttoptr i64 %21 to ptr
  br i1 %18, label %23, label %25
23:
  %24 = tail call i64 %22(i64 %0, i64 10, i64 %2, i64 %3)
  br label %32
25:
  %26 = tail call i64 %22(i64 %0, i64 10, i64 %2, i64 %1)
  %27 = load i64, ptr %20, align 8
  %28 = inttoptr i64 %27 to ptr
  %29 = tail call i64 %28(i64 %0, i64 10, i64 %1, i64 %3)
  %30 = tail call i64 @llvm.smax.i64(i64 %29, i64 %26)
  %31 = icmp slt i64 %30, 1
  br label %32
32:
  %33 = phi i1 [ %31, %25 ], [ false, %23 ], [ %15, %13 ], [ false, %9 ]
  %34 = zext i1 %33 to i64
  ret i64 %34
}
define i64 @is_natural(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 1
  %4 = icmp eq i64 %3, 0
  br i1 %4, label %9, label %5
5:
  %6 = lshr i64 %1, 31
  %7 = and i64 %6, 1
  %8 = xor i64 %7, 1
  br label %20
9:
  %10 = and i64 %1, 254
  %11 = icmp eq i64 %10, 14
  br i1 %11, label %20, label %12
12:
  %13 = add i64 %0, 328
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %15 to ptr
  %17 = tail call i64 %16(i64 %0, i64 10, i64 %1, i64 1)
  %18 = icmp sgt i64 %17, -1
  %19 = zext i1 %18 to i64
  br label %20
20:
  %21 = phi i64 [ %19, %12 ], [ %8, %5 ], [ 0, %9 ]
  ret i64 %21
}
define i64 @look_up(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = and i64 %1, 7
  %6 = icmp eq i64 %5, 4
  br i1 %6, label %7, label %55
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = shl nsw i64 %1, 1
  %11 = load i64, ptr %9, align 8
  %12 = add nsw i64 %11, %10
  %13 = add i64 %12, 4
  %14 = inttoptr i64 %13 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = zext i32 %15 to i64
  %17 = shl nuw nsw i64 %16, 1
  %18 = add nsw i64 %17, %11
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = lshr i32 %20, 1
  %22 = zext nneg i32 %21 to i64
  %23 = icmp ult i32 %20, 258
  br i1 %23, label %24, label %29
24:
  %25 = add nsw i64 %18, 8
  %26 = trunc i64 %2 to i32
  %27 = insertelement <8 x i32> poison, i32 %26, i64 0
  %28 = shufflevector <8 x i32> %27, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %62
29:
  %30 = inttoptr i64 %12 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = zext i32 %31 to i64
  %33 = and i64 %2, 1
  %34 = icmp eq i64 %33, 0
  %35 = and i64 %32, 1
  %36 = icmp eq i64 %35, 0
  %37 = select i1 %34, i1 true, i1 %36
  br i1 %37, label %44, label %38
38:
  %39 = ashr i64 %2, 1
  %40 = lshr i64 %32, 1
  %41 = icmp sgt i64 %39, %40
  %42 = add nsw i64 %39, -1
  %43 = select i1 %41, i64 -1, i64 %42
  br label %50
44:
  %45 = add i64 %0, 104
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = inttoptr i64 %47 to ptr
  %49 = tail call i64 %48(i64 %0, i64 %16, i64 %2)
  br label %50
50:
  %51 = phi i64 [ %43, %38 ], [ %74, %71 ], [ %49, %44 ], [ %76, %75 ]
  %52 = icmp sgt i64 %51, -1
  %53 = icmp slt i64 %51, %22
  %54 = select i1 %52, i1 %53, i1 false
  br i1 %54, label %78, label %55
55:
  %56 = icmp eq i64 %3, 0
  br i1 %56, label %87, label %57
57:
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = or i64 %60, 1
  store i64 %61, ptr %59, align 8
  br label %87
62:
  %63 = phi i64 [ 0, %24 ], [ %76, %75 ]
  %64 = shl nsw i64 %63, 2
  %65 = add nsw i64 %25, %64
  %66 = inttoptr i64 %65 to ptr
  %67 = load <8 x i32>, ptr %66, align 4
  %68 = icmp eq <8 x i32> %67, %28
  %69 = bitcast <8 x i1> %68 to i8
  %70 = icmp eq i8 %69, 0
  br i1 %70, label %75, label %71
71:
  %72 = tail call i8 @llvm.cttz.i8(i8 %69, i1 true)
  %73 = zext nneg i8 %72 to i64
  %74 = or disjoint i64 %63, %73
  br label %50
75:
  %76 = add nuw nsw i64 %63, 8
  %77 = icmp samesign ult i64 %76, %22
  br i1 %77, label %62, label %50
78:
  %79 = load i64, ptr %9, align 8
  %80 = shl nuw nsw i64 %51, 2
  %81 = add i64 %10, 8
  %82 = add i64 %81, %80
  %83 = add i64 %82, %79
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = zext i32 %85 to i64
  br label %87
87:
  %88 = phi i64 [ 0, %57 ], [ %86, %78 ], [ 0, %55 ]
  ret i64 %88
}
define i64 @peek(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %6, label %66
6:
  %7 = and i64 %2, 1
  %8 = icmp eq i64 %7, 0
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  br i1 %8, label %11, label %16
11:
  %12 = shl nsw i64 %1, 1
  %13 = load i64, ptr %10, align 8
  %14 = add nsw i64 %13, %12
  %15 = inttoptr i64 %14 to ptr
  br label %27
16:
  %17 = load i64, ptr %10, align 8
  %18 = shl nsw i64 %1, 1
  %19 = add nsw i64 %17, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = and i32 %21, 1
  %23 = icmp eq i32 %22, 0
  br i1 %23, label %27, label %24
24:
  %25 = ashr i64 %2, 1
  %26 = add nsw i64 %25, -1
  br label %51
27:
  %28 = phi ptr [ %20, %16 ], [ %15, %11 ]
  %29 = phi i64 [ %19, %16 ], [ %14, %11 ]
  %30 = phi i64 [ %17, %16 ], [ %13, %11 ]
  %31 = phi i64 [ %18, %16 ], [ %12, %11 ]
  %32 = add nuw nsw i64 %31, 4
  %33 = add i64 %32, %30
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nuw nsw i64 %36, 1
  %38 = add i64 %30, 8
  %39 = add i64 %38, %37
  %40 = trunc i64 %2 to i32
  %41 = insertelement <8 x i32> poison, i32 %40, i64 0
  %42 = shufflevector <8 x i32> %41, <8 x i32> poison, <8 x i32> zeroinitializer
  %43 = inttoptr i64 %39 to ptr
  %44 = load <8 x i32>, ptr %43, align 4
  %45 = icmp eq <8 x i32> %44, %42
  %46 = bitcast <8 x i1> %45 to i8
  %47 = icmp eq i8 %46, 0
  %48 = tail call i8 @llvm.cttz.i8(i8 %46, i1 true)
  %49 = zext nneg i8 %48 to i64
  %50 = select i1 %47, i64 -1, i64 %49
  br label %51
51:
  %52 = phi ptr [ %28, %27 ], [ %20, %24 ]
  %53 = phi i64 [ %29, %27 ], [ %19, %24 ]
  %54 = phi i64 [ %50, %27 ], [ %26, %24 ]
  %55 = load i32, ptr %52, align 4
  %56 = lshr i32 %55, 1
  %57 = zext nneg i32 %56 to i64
  %58 = icmp ult i64 %54, %57
  br i1 %58, label %59, label %66
59:
  %60 = shl nuw nsw i64 %54, 2
  %61 = add nuw nsw i64 %60, 8
  %62 = add i64 %61, %53
  %63 = inttoptr i64 %62 to ptr
  %64 = load i32, ptr %63, align 4
  %65 = zext i32 %64 to i64
  br label %72
66:
  %67 = add i64 %0, 320
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = inttoptr i64 %69 to ptr
  %71 = tail call i64 %70(i64 %0, i64 %1, i64 %2, i64 0)
  br label %72
72:
  %73 = phi i64 [ %65, %59 ], [ %71, %66 ]
  ret i64 %73
}
define i64 @peek_domain(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %5, label %15
5:
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = or disjoint i64 %9, 4
  %11 = add i64 %10, %8
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = zext i32 %13 to i64
  br label %15
15:
  %16 = phi i64 [ %14, %5 ], [ 0, %2 ]
  ret i64 %16
}
define i64 @apply(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %6, label %66
6:
  %7 = and i64 %2, 1
  %8 = icmp eq i64 %7, 0
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  br i1 %8, label %11, label %16
11:
  %12 = shl nsw i64 %1, 1
  %13 = load i64, ptr %10, align 8
  %14 = add nsw i64 %13, %12
  %15 = inttoptr i64 %14 to ptr
  br label %27
16:
  %17 = load i64, ptr %10, align 8
  %18 = shl nsw i64 %1, 1
  %19 = add nsw i64 %17, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = and i32 %21, 1
  %23 = icmp eq i32 %22, 0
  br i1 %23, label %27, label %24
24:
  %25 = ashr i64 %2, 1
  %26 = add nsw i64 %25, -1
  br label %51
27:
  %28 = phi ptr [ %20, %16 ], [ %15, %11 ]
  %29 = phi i64 [ %19, %16 ], [ %14, %11 ]
  %30 = phi i64 [ %17, %16 ], [ %13, %11 ]
  %31 = phi i64 [ %18, %16 ], [ %12, %11 ]
  %32 = add nuw nsw i64 %31, 4
  %33 = add i64 %32, %30
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nuw nsw i64 %36, 1
  %38 = add i64 %30, 8
  %39 = add i64 %38, %37
  %40 = trunc i64 %2 to i32
  %41 = insertelement <8 x i32> poison, i32 %40, i64 0
  %42 = shufflevector <8 x i32> %41, <8 x i32> poison, <8 x i32> zeroinitializer
  %43 = inttoptr i64 %39 to ptr
  %44 = load <8 x i32>, ptr %43, align 4
  %45 = icmp eq <8 x i32> %44, %42
  %46 = bitcast <8 x i1> %45 to i8
  %47 = icmp eq i8 %46, 0
  %48 = tail call i8 @llvm.cttz.i8(i8 %46, i1 true)
  %49 = zext nneg i8 %48 to i64
  %50 = select i1 %47, i64 -1, i64 %49
  br label %51
51:
  %52 = phi ptr [ %28, %27 ], [ %20, %24 ]
  %53 = phi i64 [ %29, %27 ], [ %19, %24 ]
  %54 = phi i64 [ %50, %27 ], [ %26, %24 ]
  %55 = load i32, ptr %52, align 4
  %56 = lshr i32 %55, 1
  %57 = zext nneg i32 %56 to i64
  %58 = icmp ult i64 %54, %57
  br i1 %58, label %59, label %66
59:
  %60 = shl nuw nsw i64 %54, 2
  %61 = add nuw nsw i64 %60, 8
  %62 = add i64 %61, %53
  %63 = inttoptr i64 %62 to ptr
  %64 = load i32, ptr %63, align 4
  %65 = zext i32 %64 to i64
  br label %72
66:
  %67 = add i64 %0, 320
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = inttoptr i64 %69 to ptr
  %71 = tail call i64 %70(i64 %0, i64 %1, i64 %2, i64 1)
  br label %72
72:
  %73 = phi i64 [ %65, %59 ], [ %71, %66 ]
  ret i64 %73
}
define i64 @locate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %6, label %19
6:
  %7 = and i64 %2, 1
  %8 = icmp ne i64 %7, 0
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  br i1 %8, label %24, label %11
11:
  %12 = load i64, ptr %10, align 8
  %13 = shl nsw i64 %1, 1
  %14 = add nsw i64 %12, %13
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = and i32 %16, 1
  %18 = icmp eq i32 %17, 0
  br i1 %18, label %38, label %19
19:
  %20 = add i64 %0, 40
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = or i64 %22, 1
  store i64 %23, ptr %21, align 8
  br label %162
24:
  %25 = shl nsw i64 %1, 1
  %26 = load i64, ptr %10, align 8
  %27 = add nsw i64 %26, %25
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = zext i32 %29 to i64
  %31 = and i64 %30, 1
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %38, label %33
33:
  %34 = ashr i64 %2, 1
  %35 = lshr i64 %30, 1
  %36 = icmp sgt i64 %34, %35
  %37 = add nsw i64 %34, -1
  br i1 %36, label %72, label %156
38:
  %39 = phi i64 [ %27, %24 ], [ %14, %11 ]
  %40 = phi i64 [ %26, %24 ], [ %12, %11 ]
  %41 = phi i64 [ %25, %24 ], [ %13, %11 ]
  %42 = add i64 %39, 4
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = zext i32 %44 to i64
  %46 = shl nuw nsw i64 %45, 1
  %47 = add nsw i64 %46, %40
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = icmp ugt i32 %49, 17
  br i1 %50, label %51, label %57
51:
  %52 = add i64 %0, 104
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = inttoptr i64 %54 to ptr
  %56 = tail call i64 %55(i64 %0, i64 %45, i64 %2)
  br label %156
57:
  %58 = lshr i32 %49, 1
  %59 = zext nneg i32 %58 to i64
  %60 = add nsw i64 %47, 8
  %61 = trunc i64 %2 to i32
  %62 = insertelement <8 x i32> poison, i32 %61, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  %64 = inttoptr i64 %60 to ptr
  %65 = load <8 x i32>, ptr %64, align 4
  %66 = icmp eq <8 x i32> %65, %63
  %67 = bitcast <8 x i1> %66 to i8
  %68 = zext i8 %67 to i64
  %69 = or disjoint i64 %68, 256
  %70 = tail call i64 @llvm.cttz.i64(i64 %69, i1 true)
  %71 = icmp samesign ult i64 %70, %59
  br i1 %71, label %162, label %72
72:
  %73 = phi i64 [ %157, %160 ], [ %41, %57 ], [ %25, %33 ]
  %74 = phi i64 [ %161, %160 ], [ %40, %57 ], [ %26, %33 ]
  %75 = phi i64 [ %158, %160 ], [ -1, %57 ], [ -1, %33 ]
  %76 = add nuw nsw i64 %73, 4
  %77 = add i64 %76, %74
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = zext i32 %79 to i64
  %81 = shl nuw nsw i64 %80, 1
  %82 = add nuw nsw i64 %81, 4
  %83 = add i64 %82, %74
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = icmp ne i32 %85, 6
  %87 = and i64 %2, 255
  %88 = icmp eq i64 %87, 6
  %89 = select i1 %86, i1 true, i1 %88
  br i1 %89, label %96, label %90
90:
  %91 = add i64 %0, 40
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = or i64 %93, 1
  store i64 %94, ptr %92, align 8
  %95 = load i64, ptr %10, align 8
  br label %96
96:
  %97 = phi i64 [ %74, %72 ], [ %95, %90 ]
  %98 = and i64 %2, 3
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %100, label %134
100:
  %101 = add nsw i64 %97, %81
  %102 = inttoptr i64 %101 to ptr
  %103 = load i32, ptr %102, align 4
  %104 = icmp ult i32 %103, 2
  br i1 %104, label %134, label %105
105:
  %106 = shl i64 %2, 32
  %107 = or disjoint i64 %106, %80
  %108 = xor i64 %107, -7046029254386353131
  %109 = zext i64 %108 to i128
  %110 = mul nuw i128 %109, 15485907386658061781
  %111 = lshr i128 %110, 64
  %112 = xor i128 %111, %110
  %113 = trunc i128 %112 to i64
  %114 = add nsw i64 %0, 35914240
  %115 = and i64 %113, 32752
  %116 = add nsw i64 %114, %115
  %117 = add i64 %116, 8
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = inttoptr i64 %116 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = and i64 %119, 4294967295
  %123 = icmp ne i64 %121, %107
  %124 = icmp ne i64 %122, 70
  %125 = or i1 %123, %124
  %126 = icmp ult i64 %119, 4294967296
  %127 = or i1 %126, %125
  br i1 %127, label %128, label %162
128:
  %129 = add i64 %0, 312
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = inttoptr i64 %131 to ptr
  %133 = tail call i64 %132(i64 %0, i64 %80, i64 %2)
  br label %162
134:
  %135 = add i64 %82, %97
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = zext i32 %137 to i64
  %139 = icmp eq i64 %87, 10
  %140 = or i1 %8, %139
  %141 = and i64 %2, 2
  %142 = icmp eq i64 %141, 0
  %143 = and i64 %2, 4
  %144 = select i1 %142, i64 %143, i64 %87
  %145 = select i1 %140, i64 1, i64 %144
  %146 = icmp eq i64 %145, %138
  %147 = icmp eq i32 %137, 14
  %148 = or i1 %147, %146
  %149 = icmp eq i64 %145, 14
  %150 = or i1 %149, %148
  br i1 %150, label %162, label %151
151:
  %152 = add i64 %0, 40
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = or i64 %154, 1
  store i64 %155, ptr %153, align 8
  br label %162
156:
  %157 = phi i64 [ %41, %51 ], [ %25, %33 ]
  %158 = phi i64 [ %56, %51 ], [ %37, %33 ]
  %159 = icmp slt i64 %158, 0
  br i1 %159, label %160, label %162
160:
  %161 = load i64, ptr %10, align 8
  br label %72
162:
  %163 = phi i64 [ -1, %19 ], [ %158, %156 ], [ %75, %128 ], [ %75, %151 ], [ %75, %105 ], [ %75, %134 ], [ %70, %57 ]
  ret i64 %163
}
define i64 @count_copies(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %143
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = zext i32 %18 to i64
  %20 = and i64 %2, 1
  %21 = icmp ne i64 %20, 0
  %22 = and i64 %19, 1
  %23 = icmp ne i64 %22, 0
  %24 = select i1 %21, i1 %23, i1 false
  br i1 %24, label %25, label %30
25:
  %26 = ashr i64 %2, 1
  %27 = lshr i64 %19, 1
  %28 = icmp sgt i64 %26, %27
  %29 = add nsw i64 %26, -1
  br i1 %28, label %62, label %73
30:
  %31 = add i64 %16, 4
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = zext i32 %33 to i64
  %35 = shl nuw nsw i64 %34, 1
  %36 = add nsw i64 %35, %14
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = icmp ugt i32 %38, 17
  br i1 %39, label %40, label %47
40:
  %41 = add i64 %0, 104
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = inttoptr i64 %43 to ptr
  %45 = tail call i64 %44(i64 %0, i64 %34, i64 %2)
  %46 = load i64, ptr %13, align 8
  br label %73
47:
  %48 = lshr i32 %38, 1
  %49 = zext nneg i32 %48 to i64
  %50 = add nsw i64 %36, 8
  %51 = trunc i64 %2 to i32
  %52 = insertelement <8 x i32> poison, i32 %51, i64 0
  %53 = shufflevector <8 x i32> %52, <8 x i32> poison, <8 x i32> zeroinitializer
  %54 = inttoptr i64 %50 to ptr
  %55 = load <8 x i32>, ptr %54, align 4
  %56 = icmp eq <8 x i32> %55, %53
  %57 = bitcast <8 x i1> %56 to i8
  %58 = zext i8 %57 to i64
  %59 = or disjoint i64 %58, 256
  %60 = tail call i64 @llvm.cttz.i64(i64 %59, i1 true)
  %61 = icmp samesign ult i64 %60, %49
  br i1 %61, label %77, label %62
62:
  %63 = phi i64 [ %14, %25 ], [ %14, %47 ], [ %74, %73 ]
  %64 = or disjoint i64 %15, 4
  %65 = add i64 %64, %63
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = zext i32 %67 to i64
  %69 = and i64 %2, 3
  %70 = icmp eq i64 %69, 0
  %71 = shl nuw nsw i64 %68, 1
  %72 = add i64 %71, %63
  br i1 %70, label %87, label %120
73:
  %74 = phi i64 [ %46, %40 ], [ %14, %25 ]
  %75 = phi i64 [ %45, %40 ], [ %29, %25 ]
  %76 = icmp sgt i64 %75, -1
  br i1 %76, label %77, label %62
77:
  %78 = phi i64 [ %14, %47 ], [ %74, %73 ]
  %79 = phi i64 [ %60, %47 ], [ %75, %73 ]
  %80 = shl i64 %79, 2
  %81 = add i64 %15, 8
  %82 = add i64 %81, %78
  %83 = add i64 %82, %80
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = zext i32 %85 to i64
  br label %143
87:
  %88 = inttoptr i64 %72 to ptr
  %89 = load i32, ptr %88, align 4
  %90 = icmp ult i32 %89, 2
  br i1 %90, label %120, label %91
91:
  %92 = shl i64 %2, 32
  %93 = or disjoint i64 %92, %68
  %94 = xor i64 %93, -7046029254386353131
  %95 = zext i64 %94 to i128
  %96 = mul nuw i128 %95, 15485907386658061781
  %97 = lshr i128 %96, 64
  %98 = xor i128 %97, %96
  %99 = trunc i128 %98 to i64
  %100 = add nsw i64 %0, 35914240
  %101 = and i64 %99, 32752
  %102 = add nsw i64 %100, %101
  %103 = add i64 %102, 8
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = inttoptr i64 %102 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = and i64 %105, 4294967295
  %109 = icmp ne i64 %107, %93
  %110 = icmp ne i64 %108, 70
  %111 = or i1 %109, %110
  %112 = icmp ult i64 %105, 4294967296
  %113 = or i1 %112, %111
  br i1 %113, label %114, label %143
114:
  %115 = add i64 %0, 312
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = inttoptr i64 %117 to ptr
  %119 = tail call i64 %118(i64 %0, i64 %68, i64 %2)
  br label %143
120:
  %121 = add i64 %72, 4
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = zext i32 %123 to i64
  %125 = and i64 %2, 255
  %126 = icmp eq i64 %125, 10
  %127 = or i1 %21, %126
  %128 = and i64 %2, 2
  %129 = icmp eq i64 %128, 0
  %130 = and i64 %2, 4
  %131 = select i1 %129, i64 %130, i64 %125
  %132 = select i1 %127, i64 1, i64 %131
  %133 = icmp eq i64 %132, %124
  %134 = icmp eq i32 %123, 14
  %135 = or i1 %134, %133
  %136 = icmp eq i64 %132, 14
  %137 = or i1 %136, %135
  br i1 %137, label %143, label %138
138:
  %139 = add i64 %0, 40
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = or i64 %141, 1
  store i64 %142, ptr %140, align 8
  br label %143
143:
  %144 = phi i64 [ 0, %6 ], [ %86, %77 ], [ 1, %91 ], [ 1, %120 ], [ 1, %138 ], [ 1, %114 ]
  ret i64 %144
}
define i64 @extreme(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %16
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = shl nsw i64 %1, 1
  %10 = load i64, ptr %8, align 8
  %11 = add nsw i64 %10, %9
  %12 = add i64 %11, 4
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = icmp eq i32 %14, 1
  br i1 %15, label %38, label %16
16:
  %17 = add i64 %0, 40
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = or i64 %19, 1
  store i64 %20, ptr %18, align 8
  br label %48
21:
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = or i64 %24, 1
  store i64 %25, ptr %23, align 8
  br label %48
26:
  %27 = icmp eq i64 %2, 0
  br i1 %27, label %48, label %28
28:
  %29 = inttoptr i64 %11 to ptr
  %30 = load i32, ptr %29, align 4
  %31 = lshr i32 %30, 1
  %32 = zext nneg i32 %31 to i64
  %33 = shl nuw nsw i64 %32, 2
  %34 = add i64 %33, %12
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  br label %48
38:
  %39 = add nsw i64 %11, 8
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = and i64 %42, 255
  %44 = and i32 %41, 3
  %45 = icmp eq i32 %44, 2
  %46 = icmp eq i64 %43, 14
  %47 = and i1 %45, %46
  br i1 %47, label %21, label %26
48:
  %49 = phi i64 [ %37, %28 ], [ 0, %21 ], [ 0, %16 ], [ %42, %26 ]
  ret i64 %49
}
define i64 @contains(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %108
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = icmp ugt i32 %18, 17
  br i1 %19, label %20, label %93
20:
  %21 = add i64 %0, 104
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = tail call i64 %24(i64 %0, i64 %1, i64 %2)
  %26 = icmp sgt i64 %25, -1
  br i1 %26, label %108, label %27
27:
  %28 = load i64, ptr %13, align 8
  br label %29
29:
  %30 = phi i64 [ %28, %27 ], [ %14, %93 ]
  %31 = and i64 %2, 3
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %33, label %67
33:
  %34 = add nsw i64 %30, %15
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = icmp ult i32 %36, 2
  br i1 %37, label %67, label %38
38:
  %39 = shl i64 %2, 32
  %40 = or i64 %39, %1
  %41 = xor i64 %40, -7046029254386353131
  %42 = zext i64 %41 to i128
  %43 = mul nuw i128 %42, 15485907386658061781
  %44 = lshr i128 %43, 64
  %45 = xor i128 %44, %43
  %46 = trunc i128 %45 to i64
  %47 = add nsw i64 %0, 35914240
  %48 = and i64 %46, 32752
  %49 = add nsw i64 %47, %48
  %50 = add i64 %49, 8
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = inttoptr i64 %49 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = and i64 %52, 4294967295
  %56 = icmp ne i64 %54, %40
  %57 = icmp ne i64 %55, 70
  %58 = or i1 %56, %57
  %59 = icmp ult i64 %52, 4294967296
  %60 = or i1 %59, %58
  br i1 %60, label %61, label %108
61:
  %62 = add i64 %0, 312
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  %66 = tail call i64 %65(i64 %0, i64 %1, i64 %2)
  br label %108
67:
  %68 = or disjoint i64 %15, 4
  %69 = add i64 %68, %30
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = zext i32 %71 to i64
  %73 = and i64 %2, 1
  %74 = icmp ne i64 %73, 0
  %75 = and i64 %2, 255
  %76 = icmp eq i64 %75, 10
  %77 = or i1 %74, %76
  %78 = and i64 %2, 2
  %79 = icmp eq i64 %78, 0
  %80 = and i64 %2, 4
  %81 = select i1 %79, i64 %80, i64 %75
  %82 = select i1 %77, i64 1, i64 %81
  %83 = icmp eq i64 %82, %72
  %84 = icmp eq i32 %71, 14
  %85 = or i1 %84, %83
  %86 = icmp eq i64 %82, 14
  %87 = or i1 %86, %85
  br i1 %87, label %108, label %88
88:
  %89 = add i64 %0, 40
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = or i64 %91, 1
  store i64 %92, ptr %90, align 8
  br label %108
93:
  %94 = lshr i32 %18, 1
  %95 = zext nneg i32 %94 to i64
  %96 = add nsw i64 %16, 8
  %97 = trunc i64 %2 to i32
  %98 = insertelement <8 x i32> poison, i32 %97, i64 0
  %99 = shufflevector <8 x i32> %98, <8 x i32> poison, <8 x i32> zeroinitializer
  %100 = inttoptr i64 %96 to ptr
  %101 = load <8 x i32>, ptr %100, align 4
  %102 = icmp eq <8 x i32> %101, %99
  %103 = bitcast <8 x i1> %102 to i8
  %104 = zext i8 %103 to i64
  %105 = or disjoint i64 %104, 256
  %106 = tail call i64 @llvm.cttz.i64(i64 %105, i1 true)
  %107 = icmp samesign ult i64 %106, %95
  br i1 %107, label %108, label %29
108:
  %109 = phi i64 [ 1, %93 ], [ 0, %6 ], [ 1, %20 ], [ 0, %88 ], [ %66, %61 ], [ 0, %38 ], [ 0, %67 ]
  ret i64 %109
}
define i64 @domain(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %20
10:
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %1, 1
  %15 = or disjoint i64 %14, 4
  %16 = add i64 %15, %13
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = zext i32 %18 to i64
  br label %20
20:
  %21 = phi i64 [ 0, %5 ], [ %19, %10 ]
  ret i64 %21
}
define i64 @count_elements(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 0
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %20
10:
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %1, 1
  %15 = add nsw i64 %13, %14
  %16 = inttoptr i64 %15 to ptr
  %17 = load i32, ptr %16, align 4
  %18 = lshr i32 %17, 1
  %19 = zext nneg i32 %18 to i64
  br label %20
20:
  %21 = phi i64 [ 0, %5 ], [ %19, %10 ]
  ret i64 %21
}
define i64 @count_values(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %20
10:
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %1, 1
  %15 = add nsw i64 %13, %14
  %16 = inttoptr i64 %15 to ptr
  %17 = load i32, ptr %16, align 4
  %18 = lshr i32 %17, 1
  %19 = zext nneg i32 %18 to i64
  br label %20
20:
  %21 = phi i64 [ 0, %5 ], [ %19, %10 ]
  ret i64 %21
}
define i64 @count_entries(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %5, label %15
5:
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = add nsw i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = and i32 %12, 1
  %14 = icmp eq i32 %13, 0
  br i1 %14, label %15, label %20
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %23
20:
  %21 = lshr i32 %12, 1
  %22 = zext nneg i32 %21 to i64
  br label %23
23:
  %24 = phi i64 [ 0, %15 ], [ %22, %20 ]
  ret i64 %24
}
define i64 @length(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %5, label %15
5:
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = add nsw i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = and i32 %12, 1
  %14 = icmp eq i32 %13, 0
  br i1 %14, label %15, label %23
15:
  %16 = and i64 %1, 255
  %17 = icmp eq i64 %16, 6
  br i1 %17, label %25, label %18
18:
  %19 = add i64 %0, 40
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = or i64 %21, 1
  store i64 %22, ptr %20, align 8
  br label %45
23:
  %24 = zext i32 %12 to i64
  br label %45
25:
  %26 = add i64 %0, 32
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %28, 208
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = ashr i64 %1, 8
  %33 = xor i64 %32, -1
  %34 = shl nsw i64 %33, 3
  %35 = add i64 %31, %34
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %37, 36
  %39 = inttoptr i64 %38 to ptr
  %40 = load i32, ptr %39, align 4
  %41 = zext i32 %40 to i64
  %42 = shl nuw nsw i64 %41, 1
  %43 = and i64 %42, 4294967294
  %44 = or disjoint i64 %43, 1
  br label %45
45:
  %46 = phi i64 [ 0, %18 ], [ %44, %25 ], [ %24, %23 ]
  ret i64 %46
}
define i64 @item(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 32
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = shl nsw i64 %1, 1
  %8 = shl i64 %2, 2
  %9 = add i64 %7, 8
  %10 = add i64 %9, %8
  %11 = add i64 %10, %6
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = zext i32 %13 to i64
  ret i64 %14
}
define noundef i64 @push(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = trunc i64 %1 to i32
  %7 = inttoptr i64 %5 to ptr
  store i32 %6, ptr %7, align 4
  %8 = add nsw i64 %5, 4
  store i64 %8, ptr %4, align 8
  ret i64 0
}
define i64 @get_pushed(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = shl i64 %2, 2
  %5 = add i64 %4, %1
  %6 = inttoptr i64 %5 to ptr
  %7 = load i32, ptr %6, align 4
  %8 = zext i32 %7 to i64
  ret i64 %8
}
define noundef i64 @set_pushed(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp sgt i64 %2, -1
  br i1 %5, label %6, label %11
6:
  %7 = trunc i64 %3 to i32
  %8 = shl i64 %2, 2
  %9 = add i64 %8, %1
  %10 = inttoptr i64 %9 to ptr
  store i32 %7, ptr %10, align 4
  br label %11
11:
  ret i64 0
}
define noundef i64 @doubt(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = or i64 %4, 1
  store i64 %5, ptr %3, align 8
  ret i64 0
}
define noundef i64 @stop(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %7
6:
  store i64 4, ptr %3, align 8
  br label %7
7:
  ret i64 0
}
define i64 @resume(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = and i64 %4, 4
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %8, label %7
7:
  store i64 0, ptr %3, align 8
  br label %8
8:
  %9 = phi i64 [ 258, %7 ], [ 2, %1 ]
  ret i64 %9
}
define i64 @has_stopped(i64 %0) nounwind {
  %2 = add i64 %0, 32
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 64
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = add i64 %0, 40
  %10 = inttoptr i64 %9 to ptr
  br i1 %8, label %11, label %13
11:
  %12 = load i64, ptr %10, align 8
  br label %14
13:
  store i64 2, ptr %10, align 8
  br label %14
14:
  %15 = phi i64 [ %12, %11 ], [ 2, %13 ]
  ret i64 %15
}
define i64 @call(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 88
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = inttoptr i64 %5 to ptr
  %7 = tail call i64 %6(i64 %0, i64 %1)
  ret i64 %7
}
define noundef i64 @enter(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %23
7:
  %8 = shl nsw i64 %1, 7
  %9 = add i64 %0, 2097688
  %10 = add i64 %9, %8
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add nsw i64 %12, 1
  store i64 %13, ptr %11, align 8
  %14 = add i64 %0, 384
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = shl i64 %1, 3
  %18 = add i64 %16, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = inttoptr i64 %20 to ptr
  %22 = tail call i64 %21(i64 %0)
  br label %23
23:
  ret i64 0
}
define i64 @recall0(i64 %0, i64 %1) nounwind {
  %3 = add nsw i64 %0, 2097664
  %4 = shl nsw i64 %1, 7
  %5 = add nsw i64 %3, %4
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %9, label %15
9:
  %10 = add i64 %0, 96
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = inttoptr i64 %12 to ptr
  %14 = tail call i64 %13(i64 %0, i64 %1, i64 0, i64 0, i64 0, i64 0, i64 0)
  br label %15
15:
  %16 = phi i64 [ %14, %9 ], [ %7, %2 ]
  ret i64 %16
}
define i64 @recall1(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add nsw i64 %0, 2097664
  %5 = shl nsw i64 %1, 7
  %6 = add nsw i64 %4, %5
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add nsw i64 %8, %0
  %10 = add i64 %6, 8
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = xor i64 %2, -7046029254386353131
  %14 = zext i64 %13 to i128
  %15 = mul nuw i128 %14, 15485907386658061715
  %16 = lshr i128 %15, 64
  %17 = xor i128 %16, %15
  %18 = trunc i128 %17 to i64
  %19 = and i64 %12, %18
  %20 = add nsw i64 %9, %19
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = and i64 %22, 4294967295
  %24 = icmp eq i64 %23, %2
  br i1 %24, label %25, label %33
25:
  %26 = lshr i64 %22, 32
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %33, label %28
28:
  %29 = add i64 %6, 16
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = add nsw i64 %31, 1
  store i64 %32, ptr %30, align 8
  br label %39
33:
  %34 = add i64 %0, 96
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = inttoptr i64 %36 to ptr
  %38 = tail call i64 %37(i64 %0, i64 %1, i64 1, i64 %2, i64 0, i64 0, i64 0)
  br label %39
39:
  %40 = phi i64 [ %38, %33 ], [ %26, %28 ]
  ret i64 %40
}
define i64 @recall3(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add nsw i64 %0, 2097664
  %7 = shl nsw i64 %1, 7
  %8 = add nsw i64 %6, %7
  %9 = shl i64 %3, 32
  %10 = or i64 %9, %2
  %11 = xor i64 %10, -7046029254386353131
  %12 = zext i64 %11 to i128
  %13 = xor i64 %4, -2960836687051489901
  %14 = zext i64 %13 to i128
  %15 = mul nuw i128 %12, %14
  %16 = lshr i128 %15, 64
  %17 = xor i128 %16, %15
  %18 = trunc i128 %17 to i64
  %19 = inttoptr i64 %8 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, %0
  %22 = add i64 %8, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = and i64 %24, %18
  %26 = add nsw i64 %21, %25
  %27 = add i64 %26, 8
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = and i64 %29, 4294967295
  %31 = inttoptr i64 %26 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, %10
  %34 = icmp eq i64 %30, %4
  %35 = and i1 %33, %34
  br i1 %35, label %36, label %44
36:
  %37 = lshr i64 %29, 32
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %44, label %39
39:
  %40 = add i64 %8, 16
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %41, align 8
  br label %50
44:
  %45 = add i64 %0, 96
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = inttoptr i64 %47 to ptr
  %49 = tail call i64 %48(i64 %0, i64 %1, i64 2, i64 %10, i64 %4, i64 0, i64 0)
  br label %50
50:
  %51 = phi i64 [ %49, %44 ], [ %37, %39 ]
  ret i64 %51
}
define i64 @recall7(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, i64 %7, i64 %8) nounwind {
  %10 = add nsw i64 %0, 2097664
  %11 = shl nsw i64 %1, 7
  %12 = add nsw i64 %10, %11
  %13 = shl i64 %3, 32
  %14 = or i64 %13, %2
  %15 = shl i64 %5, 32
  %16 = or i64 %15, %4
  %17 = shl i64 %7, 32
  %18 = or i64 %17, %6
  %19 = xor i64 %14, -7046029254386353131
  %20 = zext i64 %19 to i128
  %21 = xor i64 %16, -2960836687051489901
  %22 = zext i64 %21 to i128
  %23 = mul nuw i128 %22, %20
  %24 = xor i64 %18, -6884282663029611473
  %25 = zext i64 %24 to i128
  %26 = xor i64 %8, -7046029254386353131
  %27 = zext i64 %26 to i128
  %28 = mul nuw i128 %25, %27
  %29 = xor i128 %28, %23
  %30 = lshr i128 %29, 64
  %31 = xor i128 %23, %30
  %32 = xor i128 %31, %28
  %33 = trunc i128 %32 to i64
  %34 = inttoptr i64 %12 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %0
  %37 = add i64 %12, 8
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = and i64 %39, %33
  %41 = add nsw i64 %36, %40
  %42 = add i64 %41, 24
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = and i64 %44, 4294967295
  %46 = inttoptr i64 %41 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %41, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %41, 16
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = icmp eq i64 %47, %14
  %55 = icmp eq i64 %50, %16
  %56 = and i1 %54, %55
  %57 = icmp eq i64 %53, %18
  %58 = and i1 %56, %57
  %59 = icmp eq i64 %45, %8
  %60 = and i1 %59, %58
  br i1 %60, label %61, label %69
61:
  %62 = lshr i64 %44, 32
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %69, label %64
64:
  %65 = add i64 %12, 16
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add nsw i64 %67, 1
  store i64 %68, ptr %66, align 8
  br label %75
69:
  %70 = add i64 %0, 96
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = inttoptr i64 %72 to ptr
  %74 = tail call i64 %73(i64 %0, i64 %1, i64 4, i64 %14, i64 %16, i64 %18, i64 %8)
  br label %75
75:
  %76 = phi i64 [ %74, %69 ], [ %62, %64 ]
  ret i64 %76
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
