; made from ddd697f93877e3a983b93fb1617d58c35599c13c6a84efdbb9c44c98da2f7dae
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @truths(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %97, label %14
14:
  %15 = getelementptr i8, ptr %0, i64 360
  %16 = getelementptr i8, ptr %0, i64 80
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %8, 1
  %19 = shl i64 3, %3
  %20 = inttoptr i64 %2 to ptr
  br label %23
21:
  %22 = icmp eq i64 %25, %10
  br i1 %22, label %97, label %23
23:
  %24 = phi i64 [ 0, %14 ], [ %25, %21 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %15, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %30, label %97
30:
  %31 = load i64, ptr %16, align 8
  %32 = load i64, ptr %0, align 8
  %33 = shl i64 %24, 3
  %34 = mul i64 %33, %32
  %35 = add nsw i64 %34, %31
  %36 = icmp sgt i64 %32, 3
  br i1 %36, label %37, label %48
37:
  %38 = phi i64 [ %45, %37 ], [ 0, %30 ]
  %39 = shl nsw i64 %38, 3
  %40 = add nsw i64 %39, %35
  %41 = add nsw i64 %39, %4
  %42 = inttoptr i64 %41 to ptr
  %43 = inttoptr i64 %40 to ptr
  %44 = load <4 x i64>, ptr %43, align 8
  store <4 x i64> %44, ptr %42, align 8
  %45 = add nuw nsw i64 %38, 4
  %46 = add nuw nsw i64 %38, 8
  %47 = icmp sgt i64 %46, %32
  br i1 %47, label %48, label %37
48:
  %49 = phi i64 [ 0, %30 ], [ %45, %37 ]
  %50 = and i64 %32, 2
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %60, label %52
52:
  %53 = shl nsw i64 %49, 3
  %54 = add nsw i64 %53, %35
  %55 = add nsw i64 %53, %4
  %56 = inttoptr i64 %55 to ptr
  %57 = inttoptr i64 %54 to ptr
  %58 = load <2 x i64>, ptr %57, align 8
  store <2 x i64> %58, ptr %56, align 8
  %59 = add nsw i64 %49, 2
  br label %60
60:
  %61 = phi i64 [ %59, %52 ], [ %49, %48 ]
  %62 = and i64 %32, 1
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %77, label %64
64:
  %65 = shl i64 %61, 3
  %66 = add i64 %65, %35
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = add i64 %65, %4
  %70 = inttoptr i64 %69 to ptr
  store i64 %68, ptr %70, align 8
  br label %77
71:
  %72 = tail call i64 %20(i64 %4, i64 0, i64 %19)
  %73 = ashr i64 %72, %3
  %74 = getelementptr i8, ptr %80, i64 %82
  %75 = trunc i64 %73 to i8
  store i8 %75, ptr %74, align 1
  %76 = icmp eq i64 %7, %83
  br i1 %76, label %21, label %81
77:
  br i1 %17, label %21, label %78
78:
  %79 = mul i64 %24, %11
  %80 = getelementptr i8, ptr %9, i64 %79
  br label %81
81:
  %82 = phi i64 [ 0, %78 ], [ %83, %71 ]
  %83 = add nuw nsw i64 %82, 1
  br i1 %18, label %71, label %84
84:
  %85 = mul i64 %82, %8
  %86 = getelementptr i64, ptr %6, i64 %85
  br label %87
87:
  %88 = phi i64 [ 0, %84 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = add nsw i64 %88, %5
  %91 = getelementptr i64, ptr %86, i64 %88
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %90, 3
  %94 = add i64 %93, %4
  %95 = inttoptr i64 %94 to ptr
  store i64 %92, ptr %95, align 8
  %96 = icmp eq i64 %8, %89
  br i1 %96, label %71, label %87
97:
  %98 = phi i64 [ %10, %12 ], [ %24, %23 ], [ %10, %21 ]
  ret i64 %98
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 80
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %0, align 8
  %9 = shl i64 %4, 3
  %10 = mul i64 %9, %8
  %11 = add nsw i64 %10, %7
  %12 = getelementptr i8, ptr %2, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %8, 3
  br i1 %14, label %15, label %26
15:
  %16 = phi i64 [ %23, %15 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %11
  %19 = add nsw i64 %17, %13
  %20 = inttoptr i64 %19 to ptr
  %21 = inttoptr i64 %18 to ptr
  %22 = load <4 x i64>, ptr %21, align 8
  store <4 x i64> %22, ptr %20, align 8
  %23 = add nuw nsw i64 %16, 4
  %24 = add nuw nsw i64 %16, 8
  %25 = icmp sgt i64 %24, %8
  br i1 %25, label %26, label %15
26:
  %27 = phi i64 [ 0, %5 ], [ %23, %15 ]
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %38, label %30
30:
  %31 = shl nsw i64 %27, 3
  %32 = add nsw i64 %31, %11
  %33 = add nsw i64 %31, %13
  %34 = inttoptr i64 %33 to ptr
  %35 = inttoptr i64 %32 to ptr
  %36 = load <2 x i64>, ptr %35, align 8
  store <2 x i64> %36, ptr %34, align 8
  %37 = add nsw i64 %27, 2
  br label %38
38:
  %39 = phi i64 [ %37, %30 ], [ %27, %26 ]
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %49, label %42
42:
  %43 = shl i64 %39, 3
  %44 = add i64 %43, %11
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %13
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  br label %49
49:
  %50 = getelementptr i8, ptr %2, i64 40
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, 8
  %53 = inttoptr i64 %52 to ptr
  store i64 0, ptr %53, align 8
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %12, align 8
  %56 = getelementptr i8, ptr %2, i64 16
  %57 = load i64, ptr %56, align 8
  %58 = getelementptr i8, ptr %2, i64 24
  %59 = load i64, ptr %58, align 8
  %60 = getelementptr i8, ptr %2, i64 32
  %61 = load i64, ptr %60, align 8
  %62 = load i64, ptr %50, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = tail call i64 %63(i64 %55, i64 %57, i64 %59, i64 %61, i64 %62)
  ret i64 %64
}
define i64 @enter(ptr readonly %0, i64 returned %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp slt i64 %1, 1
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %2, 1
  %12 = icmp slt i64 %5, 1
  %13 = add nsw i64 %7, -1
  br label %57
14:
  br i1 %12, label %34, label %15
15:
  %16 = mul i64 %58, %5
  %17 = getelementptr i64, ptr %3, i64 %16
  br label %18
18:
  %19 = phi i64 [ 0, %15 ], [ %27, %18 ]
  %20 = phi i64 [ 0, %15 ], [ %21, %18 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = getelementptr i64, ptr %17, i64 %20
  %23 = load i64, ptr %22, align 8
  %24 = xor i64 %23, %19
  %25 = mul i64 %24, -7046029254386353131
  %26 = lshr i64 %25, 29
  %27 = xor i64 %26, %25
  %28 = icmp eq i64 %21, %5
  br i1 %28, label %29, label %18
29:
  %30 = and i64 %27, %13
  %31 = freeze i64 %30
  %32 = icmp slt i64 %31, 0
  %33 = select i1 %32, i64 %7, i64 0
  br label %34
34:
  %35 = phi i64 [ 0, %14 ], [ %31, %29 ]
  %36 = phi i64 [ 0, %14 ], [ %33, %29 ]
  %37 = getelementptr i64, ptr %6, i64 %35
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %51, label %41
41:
  %42 = phi i64 [ %44, %41 ], [ %35, %34 ]
  %43 = add nsw i64 %42, 1
  %44 = and i64 %43, %13
  %45 = icmp slt i64 %44, 0
  %46 = select i1 %45, i64 %7, i64 0
  %47 = getelementptr i64, ptr %6, i64 %44
  %48 = getelementptr i64, ptr %47, i64 %46
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %41
51:
  %52 = phi i64 [ %36, %34 ], [ %46, %41 ]
  %53 = phi i64 [ %35, %34 ], [ %44, %41 ]
  %54 = getelementptr i64, ptr %6, i64 %53
  %55 = getelementptr i64, ptr %54, i64 %52
  store i64 %59, ptr %55, align 8
  %56 = icmp eq i64 %59, %1
  br i1 %56, label %72, label %57
57:
  %58 = phi i64 [ 0, %10 ], [ %59, %51 ]
  %59 = add nuw nsw i64 %58, 1
  br i1 %11, label %14, label %60
60:
  %61 = mul i64 %58, %2
  %62 = getelementptr i64, ptr %0, i64 %61
  %63 = mul i64 %58, %5
  %64 = getelementptr i64, ptr %3, i64 %63
  br label %65
65:
  %66 = phi i64 [ 0, %60 ], [ %67, %65 ]
  %67 = add nuw nsw i64 %66, 1
  %68 = getelementptr i64, ptr %62, i64 %66
  %69 = load i64, ptr %68, align 8
  %70 = getelementptr i64, ptr %64, i64 %66
  store i64 %69, ptr %70, align 8
  %71 = icmp eq i64 %2, %67
  br i1 %71, label %14, label %65
72:
  ret i64 %1
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @survey(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11, ptr %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = icmp slt i64 %7, 0
  %30 = select i1 %29, i64 %1, i64 0
  %31 = add i64 %30, %7
  %32 = mul i64 %31, %2
  %33 = getelementptr i64, ptr %0, i64 %32
  %34 = select i1 %29, i64 %4, i64 0
  %35 = getelementptr i64, ptr %3, i64 %7
  %36 = getelementptr i64, ptr %35, i64 %34
  %37 = load i64, ptr %36, align 8
  %38 = load i64, ptr %33, align 8
  %39 = getelementptr i8, ptr %5, i64 48
  %40 = load i64, ptr %39, align 8
  %41 = shl nsw i64 %40, 3
  %42 = getelementptr i8, ptr %33, i64 32
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  %45 = load i64, ptr %26, align 8
  %46 = icmp slt i64 %7, -1
  %47 = select i1 %46, i64 %4, i64 0
  %48 = getelementptr i8, ptr %35, i64 8
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  %51 = icmp slt i64 %45, %50
  br i1 %51, label %52, label %922
52:
  %53 = getelementptr i8, ptr %33, i64 360
  %54 = getelementptr i8, ptr %33, i64 80
  %55 = getelementptr i8, ptr %5, i64 8
  %56 = getelementptr i8, ptr %5, i64 40
  %57 = getelementptr i8, ptr %5, i64 16
  %58 = getelementptr i8, ptr %5, i64 24
  %59 = getelementptr i8, ptr %5, i64 32
  %60 = icmp eq i64 %40, 0
  %61 = icmp sgt i64 %40, 0
  %62 = icmp sgt i64 %38, 3
  %63 = and i64 %38, 2
  %64 = icmp eq i64 %63, 0
  %65 = and i64 %38, 1
  %66 = icmp eq i64 %65, 0
  %67 = getelementptr i8, ptr %5, i64 56
  %68 = getelementptr i8, ptr %5, i64 64
  %69 = getelementptr i8, ptr %5, i64 72
  %70 = getelementptr i8, ptr %26, i64 8
  %71 = add nsw i64 %20, -1
  %72 = getelementptr i8, ptr %5, i64 104
  %73 = getelementptr i8, ptr %5, i64 112
  %74 = getelementptr i8, ptr %5, i64 88
  %75 = getelementptr i8, ptr %5, i64 96
  %76 = getelementptr i8, ptr %33, i64 40
  %77 = getelementptr i8, ptr %26, i64 16
  %78 = icmp slt i64 %23, 1
  %79 = add nsw i64 %25, -1
  %80 = add nsw i64 %38, -1
  %81 = icmp slt i64 %38, 2
  %82 = and i64 %80, -9223372036854775807
  %83 = icmp eq i64 %82, 1
  %84 = lshr i64 %80, 1
  %85 = zext i1 %83 to i64
  %86 = add nuw nsw i64 %84, %85
  %87 = shl i64 %80, 3
  %88 = getelementptr i8, ptr %5, i64 80
  %89 = icmp eq i64 %86, 0
  %90 = select i1 %81, i1 true, i1 %89
  br label %91
91:
  %92 = phi i64 [ %713, %919 ], [ %45, %52 ]
  %93 = icmp slt i64 %92, 0
  %94 = select i1 %93, i64 %9, i64 0
  %95 = getelementptr i64, ptr %8, i64 %92
  %96 = getelementptr i64, ptr %95, i64 %94
  %97 = load i64, ptr %96, align 8
  store i64 %92, ptr %26, align 8
  %98 = load i64, ptr %49, align 8
  %99 = icmp slt i64 %92, %98
  br i1 %99, label %100, label %712
100:
  %101 = phi i64 [ %703, %696 ], [ %92, %91 ]
  %102 = phi i64 [ %697, %696 ], [ %97, %91 ]
  %103 = phi i64 [ %179, %696 ], [ 0, %91 ]
  %104 = load i64, ptr %53, align 8
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = icmp eq i64 %106, 0
  br i1 %107, label %108, label %950
108:
  %109 = sub nsw i64 %101, %37
  %110 = load i64, ptr %54, align 8
  %111 = load i64, ptr %33, align 8
  %112 = shl i64 %109, 3
  %113 = mul i64 %112, %111
  %114 = add nsw i64 %113, %110
  %115 = load i64, ptr %55, align 8
  %116 = icmp sgt i64 %111, 3
  br i1 %116, label %117, label %128
117:
  %118 = phi i64 [ %125, %117 ], [ 0, %108 ]
  %119 = shl nsw i64 %118, 3
  %120 = add nsw i64 %119, %114
  %121 = add nsw i64 %119, %115
  %122 = inttoptr i64 %121 to ptr
  %123 = inttoptr i64 %120 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  store <4 x i64> %124, ptr %122, align 8
  %125 = add nuw nsw i64 %118, 4
  %126 = add nuw nsw i64 %118, 8
  %127 = icmp sgt i64 %126, %111
  br i1 %127, label %128, label %117
128:
  %129 = phi i64 [ 0, %108 ], [ %125, %117 ]
  %130 = and i64 %111, 2
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %140, label %132
132:
  %133 = shl nsw i64 %129, 3
  %134 = add nsw i64 %133, %114
  %135 = add nsw i64 %133, %115
  %136 = inttoptr i64 %135 to ptr
  %137 = inttoptr i64 %134 to ptr
  %138 = load <2 x i64>, ptr %137, align 8
  store <2 x i64> %138, ptr %136, align 8
  %139 = add nsw i64 %129, 2
  br label %140
140:
  %141 = phi i64 [ %139, %132 ], [ %129, %128 ]
  %142 = and i64 %111, 1
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %151, label %144
144:
  %145 = shl i64 %141, 3
  %146 = add i64 %145, %114
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = add i64 %145, %115
  %150 = inttoptr i64 %149 to ptr
  store i64 %148, ptr %150, align 8
  br label %151
151:
  %152 = load i64, ptr %56, align 8
  %153 = add i64 %152, 8
  %154 = inttoptr i64 %153 to ptr
  store i64 0, ptr %154, align 8
  %155 = load i64, ptr %5, align 8
  %156 = load i64, ptr %55, align 8
  %157 = load i64, ptr %57, align 8
  %158 = load i64, ptr %39, align 8
  %159 = shl i64 %103, 3
  %160 = mul i64 %159, %158
  %161 = add nsw i64 %160, %157
  %162 = load i64, ptr %58, align 8
  %163 = sub nsw i64 %162, %103
  %164 = load i64, ptr %59, align 8
  %165 = load i64, ptr %56, align 8
  %166 = inttoptr i64 %155 to ptr
  %167 = tail call i64 %166(i64 %156, i64 %161, i64 %163, i64 %164, i64 %165)
  %168 = load i64, ptr %58, align 8
  %169 = sub nsw i64 %168, %103
  %170 = icmp sgt i64 %167, %169
  br i1 %170, label %171, label %175
171:
  %172 = icmp eq i64 %103, 0
  br i1 %172, label %173, label %712
173:
  %174 = getelementptr i8, ptr %26, i64 24
  store i64 %167, ptr %174, align 8
  br label %950
175:
  %176 = load i64, ptr %57, align 8
  %177 = mul nsw i64 %103, %41
  %178 = add nsw i64 %176, %177
  %179 = add nsw i64 %167, %103
  %180 = mul i64 %167, %41
  %181 = icmp sgt i64 %180, 0
  br i1 %60, label %950, label %928
182:
  %183 = phi i64 [ %195, %182 ], [ 0, %939 ]
  %184 = phi i64 [ %196, %182 ], [ 0, %939 ]
  %185 = shl nsw i64 %184, 3
  %186 = add nsw i64 %185, %942
  %187 = add nsw i64 %185, %946
  %188 = inttoptr i64 %186 to ptr
  %189 = load <4 x i64>, ptr %188, align 8
  %190 = inttoptr i64 %187 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  %192 = icmp ne <4 x i64> %189, %191
  %193 = bitcast <4 x i1> %192 to i4
  %194 = zext i4 %193 to i64
  %195 = or i64 %183, %194
  %196 = add nuw nsw i64 %184, 4
  %197 = add nuw nsw i64 %184, 8
  %198 = icmp sgt i64 %197, %38
  br i1 %198, label %199, label %182
199:
  %200 = phi i64 [ 0, %939 ], [ %195, %182 ]
  %201 = phi i64 [ 0, %939 ], [ %196, %182 ]
  br i1 %64, label %215, label %202
202:
  %203 = shl nsw i64 %201, 3
  %204 = add nsw i64 %203, %942
  %205 = add nsw i64 %203, %946
  %206 = inttoptr i64 %204 to ptr
  %207 = load <2 x i64>, ptr %206, align 8
  %208 = inttoptr i64 %205 to ptr
  %209 = load <2 x i64>, ptr %208, align 8
  %210 = icmp ne <2 x i64> %207, %209
  %211 = bitcast <2 x i1> %210 to i2
  %212 = zext i2 %211 to i64
  %213 = or i64 %200, %212
  %214 = add nsw i64 %201, 2
  br label %215
215:
  %216 = phi i64 [ %213, %202 ], [ %200, %199 ]
  %217 = phi i64 [ %214, %202 ], [ %201, %199 ]
  br i1 %66, label %947, label %218
218:
  %219 = shl i64 %217, 3
  %220 = add i64 %219, %942
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = add i64 %219, %946
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = icmp ne i64 %222, %225
  %227 = zext i1 %226 to i64
  %228 = or i64 %216, %227
  br label %947
229:
  %230 = load i64, ptr %67, align 8
  %231 = shl i64 %230, 3
  %232 = add i64 %231, %942
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = icmp eq i64 %234, 0
  br i1 %235, label %341, label %236
236:
  %237 = load i64, ptr %68, align 8
  %238 = load i64, ptr %69, align 8
  %239 = load i64, ptr %70, align 8
  %240 = icmp slt i64 %238, 1
  br i1 %240, label %246, label %296
241:
  %242 = and i64 %308, %71
  %243 = freeze i64 %242
  %244 = icmp slt i64 %243, 0
  %245 = select i1 %244, i64 %20, i64 0
  br label %246
246:
  %247 = phi i64 [ 0, %236 ], [ %243, %241 ]
  %248 = phi i64 [ 0, %236 ], [ %245, %241 ]
  %249 = getelementptr i64, ptr %19, i64 %247
  %250 = getelementptr i64, ptr %249, i64 %248
  %251 = load i64, ptr %250, align 8
  %252 = icmp eq i64 %251, 0
  br i1 %252, label %277, label %253
253:
  %254 = phi i64 [ %270, %268 ], [ %247, %246 ]
  %255 = icmp slt i64 %254, 0
  %256 = select i1 %255, i64 %20, i64 0
  %257 = getelementptr i64, ptr %19, i64 %254
  %258 = getelementptr i64, ptr %257, i64 %256
  %259 = load i64, ptr %258, align 8
  %260 = add nsw i64 %259, -1
  br i1 %240, label %334, label %261
261:
  %262 = icmp sgt i64 %259, 0
  %263 = select i1 %262, i64 0, i64 %17
  %264 = add i64 %263, %260
  %265 = mul i64 %264, %18
  %266 = getelementptr i64, ptr %16, i64 %265
  br label %310
267:
  br i1 %322, label %334, label %268
268:
  %269 = add nsw i64 %254, 1
  %270 = and i64 %269, %71
  %271 = icmp slt i64 %270, 0
  %272 = select i1 %271, i64 %20, i64 0
  %273 = getelementptr i64, ptr %19, i64 %270
  %274 = getelementptr i64, ptr %273, i64 %272
  %275 = load i64, ptr %274, align 8
  %276 = icmp eq i64 %275, 0
  br i1 %276, label %279, label %253
277:
  %278 = icmp eq i64 %239, %17
  br i1 %278, label %950, label %281
279:
  %280 = icmp eq i64 %239, %17
  br i1 %280, label %950, label %282
281:
  br i1 %240, label %289, label %282
282:
  %283 = phi i64 [ %247, %281 ], [ %270, %279 ]
  %284 = icmp slt i64 %239, 0
  %285 = select i1 %284, i64 %17, i64 0
  %286 = add i64 %285, %239
  %287 = mul i64 %286, %18
  %288 = getelementptr i64, ptr %16, i64 %287
  br label %324
289:
  %290 = phi i64 [ %247, %281 ], [ %283, %324 ]
  %291 = add nsw i64 %239, 1
  %292 = icmp slt i64 %290, 0
  %293 = select i1 %292, i64 %20, i64 0
  %294 = getelementptr i64, ptr %19, i64 %290
  %295 = getelementptr i64, ptr %294, i64 %293
  store i64 %291, ptr %295, align 8
  br label %334
296:
  %297 = phi i64 [ %308, %296 ], [ 0, %236 ]
  %298 = phi i64 [ %299, %296 ], [ 0, %236 ]
  %299 = add nuw nsw i64 %298, 1
  %300 = add i64 %298, %237
  %301 = shl i64 %300, 3
  %302 = add i64 %301, %942
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = xor i64 %304, %297
  %306 = mul i64 %305, -7046029254386353131
  %307 = lshr i64 %306, 29
  %308 = xor i64 %307, %306
  %309 = icmp eq i64 %238, %299
  br i1 %309, label %241, label %296
310:
  %311 = phi i1 [ true, %261 ], [ %322, %310 ]
  %312 = phi i64 [ 0, %261 ], [ %313, %310 ]
  %313 = add nuw nsw i64 %312, 1
  %314 = getelementptr i64, ptr %266, i64 %312
  %315 = load i64, ptr %314, align 8
  %316 = add i64 %312, %237
  %317 = shl i64 %316, 3
  %318 = add i64 %317, %942
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = icmp eq i64 %315, %320
  %322 = and i1 %311, %321
  %323 = icmp eq i64 %238, %313
  br i1 %323, label %267, label %310
324:
  %325 = phi i64 [ 0, %282 ], [ %326, %324 ]
  %326 = add nuw nsw i64 %325, 1
  %327 = add i64 %325, %237
  %328 = shl i64 %327, 3
  %329 = add i64 %328, %942
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = getelementptr i64, ptr %288, i64 %325
  store i64 %331, ptr %332, align 8
  %333 = icmp eq i64 %238, %326
  br i1 %333, label %289, label %324
334:
  %335 = phi i64 [ %239, %289 ], [ %260, %253 ], [ %260, %267 ]
  %336 = icmp slt i64 %335, 0
  br i1 %336, label %950, label %337
337:
  %338 = load i64, ptr %70, align 8
  %339 = add nuw nsw i64 %335, 1
  %340 = tail call i64 @llvm.smax.i64(i64 %339, i64 %338)
  store i64 %340, ptr %70, align 8
  br label %341
341:
  %342 = phi i1 [ false, %337 ], [ %940, %229 ]
  br i1 %44, label %624, label %343
343:
  %344 = sub nsw i64 %941, %97
  %345 = load i64, ptr %33, align 8
  %346 = load i64, ptr %72, align 8
  %347 = add nsw i64 %345, -1
  %348 = icmp slt i64 %345, 2
  br i1 %348, label %349, label %382
349:
  %350 = phi i64 [ -7046029254386353131, %382 ], [ -7046029254386353131, %343 ], [ %411, %391 ]
  %351 = and i64 %345, 1
  %352 = icmp eq i64 %351, 0
  br i1 %352, label %359, label %353
353:
  %354 = shl i64 %347, 3
  %355 = add i64 %354, %942
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = xor i64 %357, %350
  br label %359
359:
  %360 = phi i64 [ %358, %353 ], [ %350, %349 ]
  %361 = lshr i64 %360, 32
  %362 = xor i64 %361, %360
  %363 = mul i64 %362, -2960836687051489901
  %364 = lshr i64 %363, 32
  %365 = xor i64 %364, %363
  %366 = mul i64 %365, -2960836687051489901
  %367 = lshr i64 %366, 32
  %368 = xor i64 %367, %366
  %369 = or i64 %368, 4294967296
  %370 = load i64, ptr %73, align 8
  %371 = and i64 %369, %370
  %372 = shl i64 %345, 3
  %373 = add i64 %372, 8
  %374 = mul i64 %371, %373
  %375 = add nsw i64 %374, %346
  %376 = add i64 %375, %372
  %377 = inttoptr i64 %376 to ptr
  %378 = load i64, ptr %377, align 8
  %379 = icmp slt i64 %378, 1
  %380 = icmp sgt i64 %378, %941
  %381 = select i1 %379, i1 true, i1 %380
  br i1 %381, label %470, label %413
382:
  %383 = and i64 %347, -9223372036854775807
  %384 = icmp eq i64 %383, 1
  %385 = lshr i64 %347, 1
  %386 = zext i1 %384 to i64
  %387 = add nuw nsw i64 %385, %386
  %388 = icmp eq i64 %387, 0
  br i1 %388, label %349, label %389
389:
  %390 = add i64 %942, 8
  br label %391
391:
  %392 = phi i64 [ -7046029254386353131, %389 ], [ %411, %391 ]
  %393 = phi i64 [ 0, %389 ], [ %396, %391 ]
  %394 = phi i64 [ %387, %389 ], [ %395, %391 ]
  %395 = add nsw i64 %394, -1
  %396 = add nuw i64 %393, 2
  %397 = shl i64 %393, 3
  %398 = add i64 %397, %942
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = xor i64 %400, -2960836687051489901
  %402 = add i64 %390, %397
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = xor i64 %404, %392
  %406 = zext i64 %401 to i128
  %407 = zext i64 %405 to i128
  %408 = mul nuw i128 %407, %406
  %409 = lshr i128 %408, 64
  %410 = xor i128 %409, %408
  %411 = trunc i128 %410 to i64
  %412 = icmp samesign ugt i64 %394, 1
  br i1 %412, label %391, label %349
413:
  %414 = icmp sgt i64 %345, 3
  br i1 %414, label %415, label %432
415:
  %416 = phi i64 [ %428, %415 ], [ 0, %413 ]
  %417 = phi i64 [ %429, %415 ], [ 0, %413 ]
  %418 = shl nsw i64 %417, 3
  %419 = add nsw i64 %418, %942
  %420 = add nsw i64 %418, %375
  %421 = inttoptr i64 %419 to ptr
  %422 = load <4 x i64>, ptr %421, align 8
  %423 = inttoptr i64 %420 to ptr
  %424 = load <4 x i64>, ptr %423, align 8
  %425 = icmp ne <4 x i64> %422, %424
  %426 = bitcast <4 x i1> %425 to i4
  %427 = zext i4 %426 to i64
  %428 = or i64 %416, %427
  %429 = add nuw nsw i64 %417, 4
  %430 = add nuw nsw i64 %417, 8
  %431 = icmp sgt i64 %430, %345
  br i1 %431, label %432, label %415
432:
  %433 = phi i64 [ 0, %413 ], [ %428, %415 ]
  %434 = phi i64 [ 0, %413 ], [ %429, %415 ]
  %435 = and i64 %345, 2
  %436 = icmp eq i64 %435, 0
  br i1 %436, label %450, label %437
437:
  %438 = shl nsw i64 %434, 3
  %439 = add nsw i64 %438, %942
  %440 = add nsw i64 %438, %375
  %441 = inttoptr i64 %439 to ptr
  %442 = load <2 x i64>, ptr %441, align 8
  %443 = inttoptr i64 %440 to ptr
  %444 = load <2 x i64>, ptr %443, align 8
  %445 = icmp ne <2 x i64> %442, %444
  %446 = bitcast <2 x i1> %445 to i2
  %447 = zext i2 %446 to i64
  %448 = or i64 %433, %447
  %449 = add nsw i64 %434, 2
  br label %450
450:
  %451 = phi i64 [ %448, %437 ], [ %433, %432 ]
  %452 = phi i64 [ %449, %437 ], [ %434, %432 ]
  br i1 %352, label %586, label %453
453:
  %454 = shl i64 %452, 3
  %455 = add i64 %454, %942
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = add i64 %454, %375
  %459 = inttoptr i64 %458 to ptr
  %460 = load i64, ptr %459, align 8
  %461 = icmp ne i64 %457, %460
  %462 = zext i1 %461 to i64
  %463 = or i64 %451, %462
  br label %586
464:
  %465 = load i64, ptr %74, align 8
  %466 = sub nsw i64 0, %378
  %467 = shl i64 %344, 3
  %468 = add i64 %465, %467
  %469 = inttoptr i64 %468 to ptr
  store i64 %466, ptr %469, align 8
  br label %692
470:
  %471 = load i64, ptr %75, align 8
  %472 = mul nsw i64 %372, %344
  %473 = add nsw i64 %471, %472
  %474 = load i64, ptr %42, align 8
  %475 = load i64, ptr %76, align 8
  %476 = inttoptr i64 %474 to ptr
  %477 = tail call i64 %476(i64 %942, i64 %473, i64 %475)
  %478 = load i64, ptr %76, align 8
  %479 = add i64 %478, 80
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = load i64, ptr %77, align 8
  br i1 %78, label %488, label %538
483:
  %484 = and i64 %549, %79
  %485 = freeze i64 %484
  %486 = icmp slt i64 %485, 0
  %487 = select i1 %486, i64 %25, i64 0
  br label %488
488:
  %489 = phi i64 [ 0, %470 ], [ %485, %483 ]
  %490 = phi i64 [ 0, %470 ], [ %487, %483 ]
  %491 = getelementptr i64, ptr %24, i64 %489
  %492 = getelementptr i64, ptr %491, i64 %490
  %493 = load i64, ptr %492, align 8
  %494 = icmp eq i64 %493, 0
  br i1 %494, label %519, label %495
495:
  %496 = phi i64 [ %512, %510 ], [ %489, %488 ]
  %497 = icmp slt i64 %496, 0
  %498 = select i1 %497, i64 %25, i64 0
  %499 = getelementptr i64, ptr %24, i64 %496
  %500 = getelementptr i64, ptr %499, i64 %498
  %501 = load i64, ptr %500, align 8
  %502 = add nsw i64 %501, -1
  br i1 %78, label %573, label %503
503:
  %504 = icmp sgt i64 %501, 0
  %505 = select i1 %504, i64 0, i64 %22
  %506 = add i64 %505, %502
  %507 = mul i64 %506, %23
  %508 = getelementptr i64, ptr %21, i64 %507
  br label %551
509:
  br i1 %562, label %573, label %510
510:
  %511 = add nsw i64 %496, 1
  %512 = and i64 %511, %79
  %513 = icmp slt i64 %512, 0
  %514 = select i1 %513, i64 %25, i64 0
  %515 = getelementptr i64, ptr %24, i64 %512
  %516 = getelementptr i64, ptr %515, i64 %514
  %517 = load i64, ptr %516, align 8
  %518 = icmp eq i64 %517, 0
  br i1 %518, label %521, label %495
519:
  %520 = icmp eq i64 %482, %22
  br i1 %520, label %950, label %523
521:
  %522 = icmp eq i64 %482, %22
  br i1 %522, label %950, label %524
523:
  br i1 %78, label %531, label %524
524:
  %525 = phi i64 [ %489, %523 ], [ %512, %521 ]
  %526 = icmp slt i64 %482, 0
  %527 = select i1 %526, i64 %22, i64 0
  %528 = add i64 %527, %482
  %529 = mul i64 %528, %23
  %530 = getelementptr i64, ptr %21, i64 %529
  br label %564
531:
  %532 = phi i64 [ %489, %523 ], [ %525, %564 ]
  %533 = add nsw i64 %482, 1
  %534 = icmp slt i64 %532, 0
  %535 = select i1 %534, i64 %25, i64 0
  %536 = getelementptr i64, ptr %24, i64 %532
  %537 = getelementptr i64, ptr %536, i64 %535
  store i64 %533, ptr %537, align 8
  br label %573
538:
  %539 = phi i64 [ %549, %538 ], [ 0, %470 ]
  %540 = phi i64 [ %541, %538 ], [ 0, %470 ]
  %541 = add nuw nsw i64 %540, 1
  %542 = shl i64 %540, 3
  %543 = add i64 %542, %481
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = xor i64 %545, %539
  %547 = mul i64 %546, -7046029254386353131
  %548 = lshr i64 %547, 29
  %549 = xor i64 %548, %547
  %550 = icmp eq i64 %23, %541
  br i1 %550, label %483, label %538
551:
  %552 = phi i1 [ true, %503 ], [ %562, %551 ]
  %553 = phi i64 [ 0, %503 ], [ %554, %551 ]
  %554 = add nuw nsw i64 %553, 1
  %555 = getelementptr i64, ptr %508, i64 %553
  %556 = load i64, ptr %555, align 8
  %557 = shl i64 %553, 3
  %558 = add i64 %557, %481
  %559 = inttoptr i64 %558 to ptr
  %560 = load i64, ptr %559, align 8
  %561 = icmp eq i64 %556, %560
  %562 = and i1 %552, %561
  %563 = icmp eq i64 %23, %554
  br i1 %563, label %509, label %551
564:
  %565 = phi i64 [ 0, %524 ], [ %566, %564 ]
  %566 = add nuw nsw i64 %565, 1
  %567 = shl i64 %565, 3
  %568 = add i64 %567, %481
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = getelementptr i64, ptr %530, i64 %565
  store i64 %570, ptr %571, align 8
  %572 = icmp eq i64 %23, %566
  br i1 %572, label %531, label %564
573:
  %574 = phi i64 [ %482, %531 ], [ %502, %495 ], [ %502, %509 ]
  %575 = icmp slt i64 %574, 0
  br i1 %575, label %950, label %576
576:
  %577 = load i64, ptr %77, align 8
  %578 = add nuw nsw i64 %574, 1
  %579 = tail call i64 @llvm.smax.i64(i64 %578, i64 %577)
  store i64 %579, ptr %77, align 8
  %580 = icmp slt i64 %941, 0
  %581 = select i1 %580, i64 %13, i64 0
  %582 = getelementptr i32, ptr %12, i64 %941
  %583 = getelementptr i32, ptr %582, i64 %581
  %584 = trunc i64 %574 to i32
  store i32 %584, ptr %583, align 4
  %585 = icmp sgt i64 %345, 3
  br i1 %585, label %589, label %600
586:
  %587 = phi i64 [ %463, %453 ], [ %451, %450 ]
  %588 = icmp eq i64 %587, 0
  br i1 %588, label %464, label %470
589:
  %590 = phi i64 [ %597, %589 ], [ 0, %576 ]
  %591 = shl nsw i64 %590, 3
  %592 = add nsw i64 %591, %942
  %593 = add nsw i64 %591, %375
  %594 = inttoptr i64 %593 to ptr
  %595 = inttoptr i64 %592 to ptr
  %596 = load <4 x i64>, ptr %595, align 8
  store <4 x i64> %596, ptr %594, align 8
  %597 = add nuw nsw i64 %590, 4
  %598 = add nuw nsw i64 %590, 8
  %599 = icmp sgt i64 %598, %345
  br i1 %599, label %600, label %589
600:
  %601 = phi i64 [ 0, %576 ], [ %597, %589 ]
  %602 = and i64 %345, 2
  %603 = icmp eq i64 %602, 0
  br i1 %603, label %612, label %604
604:
  %605 = shl nsw i64 %601, 3
  %606 = add nsw i64 %605, %942
  %607 = add nsw i64 %605, %375
  %608 = inttoptr i64 %607 to ptr
  %609 = inttoptr i64 %606 to ptr
  %610 = load <2 x i64>, ptr %609, align 8
  store <2 x i64> %610, ptr %608, align 8
  %611 = add nsw i64 %601, 2
  br label %612
612:
  %613 = phi i64 [ %611, %604 ], [ %601, %600 ]
  br i1 %352, label %621, label %614
614:
  %615 = shl i64 %613, 3
  %616 = add i64 %615, %942
  %617 = inttoptr i64 %616 to ptr
  %618 = load i64, ptr %617, align 8
  %619 = add i64 %615, %375
  %620 = inttoptr i64 %619 to ptr
  store i64 %618, ptr %620, align 8
  br label %621
621:
  %622 = add nsw i64 %941, 1
  store i64 %622, ptr %377, align 8
  %623 = icmp slt i64 %473, 0
  br i1 %623, label %950, label %624
624:
  %625 = phi i64 [ %473, %621 ], [ %942, %341 ]
  %626 = icmp eq i64 %625, 0
  br i1 %626, label %692, label %627
627:
  br i1 %90, label %628, label %668
628:
  %629 = phi i64 [ -7046029254386353131, %627 ], [ %690, %670 ]
  br i1 %66, label %635, label %630
630:
  %631 = add i64 %625, %87
  %632 = inttoptr i64 %631 to ptr
  %633 = load i64, ptr %632, align 8
  %634 = xor i64 %633, %629
  br label %635
635:
  %636 = phi i64 [ %634, %630 ], [ %629, %628 ]
  %637 = lshr i64 %636, 32
  %638 = xor i64 %637, %636
  %639 = mul i64 %638, -2960836687051489901
  %640 = lshr i64 %639, 32
  %641 = xor i64 %640, %639
  %642 = mul i64 %641, -2960836687051489901
  %643 = lshr i64 %642, 32
  %644 = xor i64 %643, %642
  %645 = or i64 %644, 4294967296
  %646 = load i64, ptr %88, align 8
  %647 = sub nsw i64 %941, %97
  %648 = shl i64 %647, 3
  %649 = add i64 %646, %648
  %650 = inttoptr i64 %649 to ptr
  store i64 %645, ptr %650, align 8
  %651 = load i64, ptr %74, align 8
  %652 = add i64 %651, %648
  %653 = inttoptr i64 %652 to ptr
  store i64 %625, ptr %653, align 8
  %654 = and i64 %644, 4294967295
  %655 = mul i64 %654, %1
  %656 = lshr i64 %655, 32
  %657 = mul i64 %656, %2
  %658 = getelementptr i64, ptr %0, i64 %657
  %659 = getelementptr i8, ptr %658, i64 112
  %660 = load i64, ptr %659, align 8
  %661 = sub nsw i64 64, %660
  %662 = lshr i64 %645, %661
  %663 = shl nsw i64 %662, 6
  %664 = getelementptr i8, ptr %658, i64 104
  %665 = load i64, ptr %664, align 8
  %666 = add nsw i64 %663, %665
  %667 = inttoptr i64 %666 to ptr
  tail call void @llvm.prefetch.p0(ptr %667, i32 0, i32 3, i32 1)
  br label %692
668:
  %669 = add i64 %625, 8
  br label %670
670:
  %671 = phi i64 [ -7046029254386353131, %668 ], [ %690, %670 ]
  %672 = phi i64 [ 0, %668 ], [ %675, %670 ]
  %673 = phi i64 [ %86, %668 ], [ %674, %670 ]
  %674 = add nsw i64 %673, -1
  %675 = add nuw i64 %672, 2
  %676 = shl i64 %672, 3
  %677 = add i64 %676, %625
  %678 = inttoptr i64 %677 to ptr
  %679 = load i64, ptr %678, align 8
  %680 = xor i64 %679, -2960836687051489901
  %681 = add i64 %669, %676
  %682 = inttoptr i64 %681 to ptr
  %683 = load i64, ptr %682, align 8
  %684 = xor i64 %683, %671
  %685 = zext i64 %680 to i128
  %686 = zext i64 %684 to i128
  %687 = mul nuw i128 %686, %685
  %688 = lshr i128 %687, 64
  %689 = xor i128 %688, %687
  %690 = trunc i128 %689 to i64
  %691 = icmp sgt i64 %673, 1
  br i1 %691, label %670, label %628
692:
  %693 = add nsw i64 %941, 1
  br label %924
694:
  %695 = zext i1 %926 to i8
  br label %696
696:
  %697 = phi i64 [ %102, %930 ], [ %925, %694 ], [ %102, %928 ]
  %698 = phi i8 [ 1, %930 ], [ %695, %694 ], [ 1, %928 ]
  %699 = icmp slt i64 %101, 0
  %700 = select i1 %699, i64 %15, i64 0
  %701 = getelementptr i8, ptr %14, i64 %101
  %702 = getelementptr i8, ptr %701, i64 %700
  store i8 %698, ptr %702, align 1
  %703 = add nsw i64 %101, 1
  %704 = icmp slt i64 %101, -1
  %705 = select i1 %704, i64 %9, i64 0
  %706 = getelementptr i64, ptr %8, i64 %703
  %707 = getelementptr i64, ptr %706, i64 %705
  store i64 %697, ptr %707, align 8
  %708 = load i64, ptr %49, align 8
  %709 = icmp slt i64 %703, %708
  %710 = icmp slt i64 %179, 512
  %711 = select i1 %709, i1 %710, i1 false
  br i1 %711, label %100, label %712
712:
  %713 = phi i64 [ %92, %91 ], [ %101, %171 ], [ %703, %696 ]
  %714 = phi i64 [ %97, %91 ], [ %102, %171 ], [ %697, %696 ]
  %715 = load i64, ptr %0, align 8
  %716 = sub nsw i64 %714, %97
  %717 = icmp slt i64 %716, 1
  br i1 %717, label %919, label %718
718:
  %719 = load i64, ptr %88, align 8
  br label %864
720:
  %721 = shl nsw i64 %715, 3
  %722 = icmp sgt i64 %715, 3
  %723 = and i64 %715, 2
  %724 = icmp eq i64 %723, 0
  %725 = and i64 %715, 1
  %726 = icmp eq i64 %725, 0
  br label %909
727:
  %728 = xor i64 %917, -1
  %729 = getelementptr i32, ptr %10, i64 %728
  %730 = load i32, ptr %729, align 4
  %731 = getelementptr i32, ptr %12, i64 %728
  %732 = load i32, ptr %731, align 4
  %733 = icmp slt i64 %912, 0
  %734 = select i1 %733, i64 %11, i64 0
  %735 = getelementptr i32, ptr %10, i64 %912
  %736 = getelementptr i32, ptr %735, i64 %734
  store i32 %730, ptr %736, align 4
  %737 = select i1 %733, i64 %13, i64 0
  br label %857
738:
  %739 = load i64, ptr %88, align 8
  %740 = add i64 %739, %914
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = and i64 %742, 4294967295
  %744 = mul i64 %743, %1
  %745 = lshr i64 %744, 32
  %746 = mul i64 %745, %2
  %747 = getelementptr i64, ptr %0, i64 %746
  %748 = getelementptr i8, ptr %747, i64 104
  %749 = load i64, ptr %748, align 8
  %750 = getelementptr i8, ptr %747, i64 112
  %751 = load i64, ptr %750, align 8
  %752 = getelementptr i8, ptr %747, i64 80
  %753 = load i64, ptr %752, align 8
  %754 = shl i64 64, %751
  %755 = add nsw i64 %754, -1
  %756 = sub nsw i64 64, %751
  %757 = lshr i64 %742, %756
  %758 = shl nsw i64 %757, 6
  %759 = lshr i64 %742, 32
  %760 = trunc nuw i64 %759 to i32
  %761 = insertelement <8 x i32> poison, i32 %760, i64 0
  %762 = shufflevector <8 x i32> %761, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %763
763:
  %764 = phi i64 [ %758, %738 ], [ %842, %840 ]
  %765 = add nsw i64 %764, %749
  %766 = inttoptr i64 %765 to ptr
  %767 = load <16 x i32>, ptr %766, align 64
  %768 = shufflevector <16 x i32> %767, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %769 = icmp eq <8 x i32> %768, %762
  %770 = bitcast <8 x i1> %769 to i8
  %771 = icmp eq i8 %770, 0
  br i1 %771, label %836, label %772
772:
  %773 = zext i8 %770 to i64
  br label %774
774:
  %775 = phi i64 [ %834, %832 ], [ %773, %772 ]
  %776 = tail call i64 @llvm.cttz.i64(i64 %775, i1 false)
  %777 = shl nuw nsw i64 %776, 3
  %778 = add i64 %777, %765
  %779 = inttoptr i64 %778 to ptr
  %780 = load i64, ptr %779, align 8
  %781 = and i64 %780, 4294967295
  %782 = add nsw i64 %781, -1
  %783 = mul nsw i64 %721, %782
  %784 = add nsw i64 %783, %753
  br i1 %722, label %785, label %802
785:
  %786 = phi i64 [ %799, %785 ], [ 0, %774 ]
  %787 = phi i64 [ %798, %785 ], [ 0, %774 ]
  %788 = shl nsw i64 %786, 3
  %789 = add nsw i64 %788, %784
  %790 = add nuw nsw i64 %788, %917
  %791 = inttoptr i64 %789 to ptr
  %792 = load <4 x i64>, ptr %791, align 8
  %793 = inttoptr i64 %790 to ptr
  %794 = load <4 x i64>, ptr %793, align 8
  %795 = icmp ne <4 x i64> %792, %794
  %796 = bitcast <4 x i1> %795 to i4
  %797 = zext i4 %796 to i64
  %798 = or i64 %787, %797
  %799 = add nuw nsw i64 %786, 4
  %800 = add nuw nsw i64 %786, 8
  %801 = icmp sgt i64 %800, %715
  br i1 %801, label %802, label %785
802:
  %803 = phi i64 [ 0, %774 ], [ %799, %785 ]
  %804 = phi i64 [ 0, %774 ], [ %798, %785 ]
  br i1 %724, label %818, label %805
805:
  %806 = shl nsw i64 %803, 3
  %807 = add nsw i64 %806, %784
  %808 = add nsw i64 %806, %917
  %809 = inttoptr i64 %807 to ptr
  %810 = load <2 x i64>, ptr %809, align 8
  %811 = inttoptr i64 %808 to ptr
  %812 = load <2 x i64>, ptr %811, align 8
  %813 = icmp ne <2 x i64> %810, %812
  %814 = bitcast <2 x i1> %813 to i2
  %815 = zext i2 %814 to i64
  %816 = or i64 %804, %815
  %817 = add nsw i64 %803, 2
  br label %818
818:
  %819 = phi i64 [ %817, %805 ], [ %803, %802 ]
  %820 = phi i64 [ %816, %805 ], [ %804, %802 ]
  br i1 %726, label %843, label %821
821:
  %822 = shl i64 %819, 3
  %823 = add i64 %822, %784
  %824 = inttoptr i64 %823 to ptr
  %825 = load i64, ptr %824, align 8
  %826 = add i64 %822, %917
  %827 = inttoptr i64 %826 to ptr
  %828 = load i64, ptr %827, align 8
  %829 = icmp ne i64 %825, %828
  %830 = zext i1 %829 to i64
  %831 = or i64 %820, %830
  br label %843
832:
  %833 = add nsw i64 %775, -1
  %834 = and i64 %833, %775
  %835 = icmp eq i64 %834, 0
  br i1 %835, label %836, label %774
836:
  %837 = icmp eq <8 x i32> %768, zeroinitializer
  %838 = bitcast <8 x i1> %837 to i8
  %839 = icmp eq i8 %838, 0
  br i1 %839, label %840, label %853
840:
  %841 = add nsw i64 %764, 64
  %842 = and i64 %841, %755
  br label %763
843:
  %844 = phi i64 [ %831, %821 ], [ %820, %818 ]
  %845 = icmp eq i64 %844, 0
  br i1 %845, label %846, label %832
846:
  %847 = icmp eq i64 %781, 0
  br i1 %847, label %853, label %848
848:
  %849 = getelementptr i64, ptr %3, i64 %745
  %850 = load i64, ptr %849, align 8
  %851 = add nsw i64 %850, %782
  %852 = trunc i64 %851 to i32
  br label %853
853:
  %854 = phi i32 [ %852, %848 ], [ -1, %846 ], [ -1, %836 ]
  %855 = icmp slt i64 %912, 0
  %856 = select i1 %855, i64 %11, i64 0
  br label %857
857:
  %858 = phi ptr [ %10, %853 ], [ %12, %727 ]
  %859 = phi i64 [ %856, %853 ], [ %737, %727 ]
  %860 = phi i32 [ %854, %853 ], [ %732, %727 ]
  %861 = getelementptr i32, ptr %858, i64 %912
  %862 = getelementptr i32, ptr %861, i64 %859
  store i32 %860, ptr %862, align 4
  %863 = icmp eq i64 %716, %911
  br i1 %863, label %919, label %909
864:
  %865 = phi i64 [ 0, %718 ], [ %866, %864 ]
  %866 = add nuw nsw i64 %865, 1
  %867 = shl i64 %865, 3
  %868 = add i64 %867, %719
  %869 = inttoptr i64 %868 to ptr
  %870 = load i64, ptr %869, align 8
  %871 = and i64 %870, 4294967295
  %872 = mul i64 %871, %1
  %873 = lshr i64 %872, 32
  %874 = mul i64 %873, %2
  %875 = getelementptr i64, ptr %0, i64 %874
  %876 = getelementptr i8, ptr %875, i64 112
  %877 = load i64, ptr %876, align 8
  %878 = sub nsw i64 64, %877
  %879 = lshr i64 %870, %878
  %880 = shl nsw i64 %879, 6
  %881 = getelementptr i8, ptr %875, i64 104
  %882 = load i64, ptr %881, align 8
  %883 = add nsw i64 %880, %882
  %884 = inttoptr i64 %883 to ptr
  %885 = load <16 x i32>, ptr %884, align 64
  %886 = shufflevector <16 x i32> %885, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %887 = lshr i64 %870, 32
  %888 = trunc nuw i64 %887 to i32
  %889 = insertelement <8 x i32> poison, i32 %888, i64 0
  %890 = shufflevector <8 x i32> %889, <8 x i32> poison, <8 x i32> zeroinitializer
  %891 = icmp eq <8 x i32> %886, %890
  %892 = bitcast <8 x i1> %891 to i8
  %893 = zext i8 %892 to i64
  %894 = tail call i64 @llvm.cttz.i64(i64 %893, i1 false)
  %895 = shl nuw nsw i64 %894, 3
  %896 = and i64 %895, 56
  %897 = add i64 %896, %883
  %898 = inttoptr i64 %897 to ptr
  %899 = load i64, ptr %898, align 8
  %900 = getelementptr i8, ptr %875, i64 80
  %901 = load i64, ptr %900, align 8
  %902 = shl i64 %899, 3
  %903 = and i64 %902, 34359738360
  %904 = add nsw i64 %903, -8
  %905 = mul nsw i64 %904, %715
  %906 = add nsw i64 %905, %901
  %907 = inttoptr i64 %906 to ptr
  tail call void @llvm.prefetch.p0(ptr %907, i32 0, i32 3, i32 1)
  %908 = icmp eq i64 %716, %866
  br i1 %908, label %720, label %864
909:
  %910 = phi i64 [ 0, %720 ], [ %911, %857 ]
  %911 = add nuw nsw i64 %910, 1
  %912 = add nsw i64 %910, %97
  %913 = load i64, ptr %74, align 8
  %914 = shl i64 %910, 3
  %915 = add i64 %913, %914
  %916 = inttoptr i64 %915 to ptr
  %917 = load i64, ptr %916, align 8
  %918 = icmp slt i64 %917, 0
  br i1 %918, label %727, label %738
919:
  %920 = load i64, ptr %49, align 8
  %921 = icmp slt i64 %713, %920
  br i1 %921, label %91, label %922
922:
  %923 = phi i64 [ %45, %28 ], [ %713, %919 ]
  store i64 %923, ptr %26, align 8
  br label %950
924:
  %925 = phi i64 [ %693, %692 ], [ %941, %947 ]
  %926 = phi i1 [ %342, %692 ], [ %940, %947 ]
  %927 = icmp sgt i64 %943, 1
  br i1 %927, label %939, label %694
928:
  %929 = xor i1 %61, %181
  br i1 %929, label %696, label %930
930:
  %931 = srem i64 %180, %41
  %932 = sub nsw i64 0, %931
  %933 = select i1 %181, i64 %931, i64 %932
  %934 = icmp sgt i64 %933, 0
  %935 = sdiv i64 %180, %41
  %936 = zext i1 %934 to i64
  %937 = add i64 %935, %936
  %938 = icmp sgt i64 %937, 0
  br i1 %938, label %939, label %696
939:
  %940 = phi i1 [ %926, %924 ], [ true, %930 ]
  %941 = phi i64 [ %925, %924 ], [ %102, %930 ]
  %942 = phi i64 [ %945, %924 ], [ %178, %930 ]
  %943 = phi i64 [ %944, %924 ], [ %937, %930 ]
  %944 = add nsw i64 %943, -1
  %945 = add i64 %942, %41
  %946 = load i64, ptr %55, align 8
  br i1 %62, label %182, label %199
947:
  %948 = phi i64 [ %228, %218 ], [ %216, %215 ]
  %949 = icmp eq i64 %948, 0
  br i1 %949, label %924, label %229
950:
  %951 = phi i64 [ -3, %334 ], [ 0, %922 ], [ -2, %173 ], [ -4, %621 ], [ -4, %519 ], [ -4, %521 ], [ -4, %573 ], [ -3, %279 ], [ -3, %277 ], [ -1, %175 ], [ -1, %100 ]
  ret i64 %951
}
define noundef i64 @distances(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp eq i64 %7, 0
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %5, 1
  %12 = getelementptr i8, ptr %2, i64 8
  br label %13
13:
  %14 = phi i64 [ %60, %59 ], [ %7, %10 ]
  br i1 %11, label %59, label %62
15:
  %16 = phi i64 [ %52, %50 ], [ %67, %62 ]
  %17 = phi i64 [ %53, %50 ], [ %63, %62 ]
  %18 = icmp slt i64 %16, 0
  %19 = select i1 %18, i64 %1, i64 0
  %20 = getelementptr i64, ptr %0, i64 %16
  %21 = getelementptr i64, ptr %20, i64 %19
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 4294967295
  br i1 %23, label %50, label %24
24:
  %25 = load i64, ptr %12, align 8
  %26 = icmp slt i64 %22, %25
  br i1 %26, label %34, label %27
27:
  %28 = phi i64 [ %29, %27 ], [ 0, %24 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = getelementptr i64, ptr %2, i64 %28
  %31 = getelementptr i8, ptr %30, i64 16
  %32 = load i64, ptr %31, align 8
  %33 = icmp slt i64 %22, %32
  br i1 %33, label %34, label %27
34:
  %35 = phi i64 [ 0, %24 ], [ %29, %27 ]
  %36 = getelementptr i64, ptr %4, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %22, %37
  br i1 %38, label %39, label %56
39:
  %40 = icmp slt i64 %22, 0
  %41 = select i1 %40, i64 %7, i64 0
  %42 = getelementptr i32, ptr %6, i64 %22
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = add i32 %44, 1
  %46 = select i1 %18, i64 %7, i64 0
  %47 = getelementptr i32, ptr %6, i64 %16
  %48 = getelementptr i32, ptr %47, i64 %46
  store i32 %45, ptr %48, align 4
  %49 = load i64, ptr %66, align 8
  br label %50
50:
  %51 = phi i64 [ %49, %39 ], [ %16, %15 ]
  %52 = add nsw i64 %51, 1
  store i64 %52, ptr %66, align 8
  %53 = add nsw i64 %17, -1
  %54 = load i64, ptr %69, align 8
  %55 = icmp slt i64 %52, %54
  br i1 %55, label %15, label %56
56:
  %57 = phi i64 [ %63, %62 ], [ %53, %50 ], [ %17, %34 ]
  %58 = icmp eq i64 %5, %65
  br i1 %58, label %59, label %62
59:
  %60 = phi i64 [ %14, %13 ], [ %57, %56 ]
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %72, label %13
62:
  %63 = phi i64 [ %57, %56 ], [ %14, %13 ]
  %64 = phi i64 [ %65, %56 ], [ 0, %13 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = getelementptr i64, ptr %4, i64 %64
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %2, i64 %64
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = load i64, ptr %69, align 8
  %71 = icmp slt i64 %67, %70
  br i1 %71, label %15, label %56
72:
  ret i64 0
}
define i64 @returning(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
