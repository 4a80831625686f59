; made from 004ea912145cfe3f8b9b4fe8686fe579da1b11275e6535ee3aa3b8950ca76ac2
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @widen(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 104
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 112
  %8 = load i64, ptr %7, align 8
  %9 = shl nuw i64 1, %8
  %10 = getelementptr i8, ptr %0, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 1
  %13 = add nsw i64 %12, 2
  %14 = tail call i64 @llvm.smin.i64(i64 %13, i64 %9)
  %15 = shl nsw i64 %14, 3
  %16 = icmp sgt i64 %15, %3
  br i1 %16, label %199, label %17
17:
  %18 = icmp sgt i64 %14, 0
  %19 = select i1 %18, i64 %15, i64 0
  %20 = icmp sgt i64 %19, 0
  br i1 %20, label %75, label %21
21:
  %22 = sub i64 %14, %9
  %23 = icmp slt i64 %22, 0
  br i1 %23, label %26, label %24
24:
  %25 = add nsw i64 %8, 1
  br label %32
26:
  %27 = sub nsw i64 0, %22
  %28 = add nsw i64 %8, 1
  %29 = sub nsw i64 63, %8
  %30 = shl i64 64, %28
  %31 = add nsw i64 %30, -1
  br label %85
32:
  %33 = phi i64 [ %25, %24 ], [ %28, %186 ]
  %34 = phi i64 [ 0, %24 ], [ %188, %186 ]
  br i1 %20, label %35, label %73
35:
  %36 = sub nsw i64 63, %8
  %37 = shl i64 64, %33
  %38 = add nsw i64 %37, -1
  br label %190
39:
  %40 = lshr i64 %197, %36
  %41 = shl nsw i64 %40, 6
  %42 = add nsw i64 %41, %6
  %43 = inttoptr i64 %42 to ptr
  %44 = load <8 x i64>, ptr %43, align 64
  %45 = icmp eq <8 x i64> %44, zeroinitializer
  %46 = bitcast <8 x i1> %45 to i8
  %47 = icmp eq i8 %46, 0
  br i1 %47, label %48, label %60
48:
  %49 = phi i64 [ %58, %48 ], [ 0, %39 ]
  %50 = phi i64 [ %52, %48 ], [ %41, %39 ]
  %51 = add nsw i64 %50, 64
  %52 = and i64 %51, %38
  %53 = add nsw i64 %52, %6
  %54 = inttoptr i64 %53 to ptr
  %55 = load <8 x i64>, ptr %54, align 64
  %56 = icmp eq <8 x i64> %55, zeroinitializer
  %57 = bitcast <8 x i1> %56 to i8
  %58 = add nuw nsw i64 %49, 1
  %59 = icmp eq i8 %57, 0
  br i1 %59, label %48, label %60
60:
  %61 = phi i64 [ %42, %39 ], [ %53, %48 ]
  %62 = phi i64 [ 0, %39 ], [ %58, %48 ]
  %63 = phi i8 [ %46, %39 ], [ %57, %48 ]
  %64 = tail call i8 @llvm.cttz.i8(i8 %63, i1 true)
  %65 = shl nuw nsw i8 %64, 3
  %66 = zext nneg i8 %65 to i64
  %67 = add i64 %61, %66
  %68 = inttoptr i64 %67 to ptr
  store i64 %197, ptr %68, align 8
  %69 = tail call i64 @llvm.smax.i64(i64 %62, i64 %191)
  br label %70
70:
  %71 = phi i64 [ %69, %60 ], [ %191, %190 ]
  %72 = icmp eq i64 %193, %19
  br i1 %72, label %73, label %190
73:
  %74 = phi i64 [ %34, %32 ], [ %71, %70 ]
  store i64 %33, ptr %7, align 8
  store i64 %74, ptr %10, align 8
  br label %199
75:
  %76 = phi i64 [ %77, %75 ], [ 0, %17 ]
  %77 = add nuw nsw i64 %76, 1
  %78 = shl i64 %76, 3
  %79 = add i64 %78, %6
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %78, %2
  %83 = inttoptr i64 %82 to ptr
  store i64 %81, ptr %83, align 8
  store i64 0, ptr %80, align 8
  %84 = icmp eq i64 %77, %19
  br i1 %84, label %21, label %75
85:
  %86 = phi i64 [ %9, %26 ], [ %89, %186 ]
  %87 = phi i64 [ 0, %26 ], [ %188, %186 ]
  %88 = phi i64 [ %27, %26 ], [ %90, %186 ]
  %89 = add i64 %86, -1
  %90 = add nsw i64 %88, -1
  %91 = shl nsw i64 %89, 6
  %92 = add nsw i64 %91, %6
  %93 = shl nsw i64 %89, 1
  %94 = shl nsw i64 %89, 7
  %95 = add nsw i64 %94, %6
  %96 = inttoptr i64 %95 to ptr
  %97 = load <8 x i64>, ptr %96, align 64
  %98 = icmp eq <8 x i64> %97, zeroinitializer
  %99 = bitcast <8 x i1> %98 to i8
  %100 = zext i8 %99 to i64
  %101 = or disjoint i64 %100, 256
  %102 = tail call i64 @llvm.cttz.i64(i64 %101, i1 true)
  %103 = add nsw i64 %95, 64
  %104 = inttoptr i64 %103 to ptr
  %105 = load <8 x i64>, ptr %104, align 64
  %106 = icmp eq <8 x i64> %105, zeroinitializer
  %107 = bitcast <8 x i1> %106 to i8
  %108 = zext i8 %107 to i64
  %109 = or disjoint i64 %108, 256
  %110 = tail call i64 @llvm.cttz.i64(i64 %109, i1 true)
  br label %175
111:
  store i64 0, ptr %183, align 8
  %112 = lshr i64 %184, %29
  %113 = sub nsw i64 %112, %93
  %114 = trunc i64 %112 to i1
  %115 = select i1 %114, i64 %177, i64 %176
  %116 = icmp ugt i64 %113, 1
  %117 = icmp eq i64 %115, 8
  %118 = select i1 %116, i1 true, i1 %117
  br i1 %118, label %119, label %161
119:
  %120 = shl nsw i64 %112, 6
  %121 = add nsw i64 %120, %6
  %122 = inttoptr i64 %121 to ptr
  %123 = load <8 x i64>, ptr %122, align 64
  %124 = icmp eq <8 x i64> %123, zeroinitializer
  %125 = bitcast <8 x i1> %124 to i8
  %126 = icmp eq i8 %125, 0
  br i1 %126, label %127, label %139
127:
  %128 = phi i64 [ %137, %127 ], [ 0, %119 ]
  %129 = phi i64 [ %131, %127 ], [ %120, %119 ]
  %130 = add nsw i64 %129, 64
  %131 = and i64 %130, %31
  %132 = add nsw i64 %131, %6
  %133 = inttoptr i64 %132 to ptr
  %134 = load <8 x i64>, ptr %133, align 64
  %135 = icmp eq <8 x i64> %134, zeroinitializer
  %136 = bitcast <8 x i1> %135 to i8
  %137 = add nuw nsw i64 %128, 1
  %138 = icmp eq i8 %136, 0
  br i1 %138, label %127, label %139
139:
  %140 = phi i64 [ %121, %119 ], [ %132, %127 ]
  %141 = phi i64 [ 0, %119 ], [ %137, %127 ]
  %142 = phi i8 [ %125, %119 ], [ %136, %127 ]
  %143 = tail call i8 @llvm.cttz.i8(i8 %142, i1 true)
  %144 = shl nuw nsw i8 %143, 3
  %145 = zext nneg i8 %144 to i64
  %146 = add i64 %140, %145
  %147 = inttoptr i64 %146 to ptr
  store i64 %184, ptr %147, align 8
  %148 = tail call i64 @llvm.smax.i64(i64 %141, i64 %178)
  %149 = load <8 x i64>, ptr %96, align 64
  %150 = icmp eq <8 x i64> %149, zeroinitializer
  %151 = bitcast <8 x i1> %150 to i8
  %152 = zext i8 %151 to i64
  %153 = or disjoint i64 %152, 256
  %154 = tail call i64 @llvm.cttz.i64(i64 %153, i1 true)
  %155 = load <8 x i64>, ptr %104, align 64
  %156 = icmp eq <8 x i64> %155, zeroinitializer
  %157 = bitcast <8 x i1> %156 to i8
  %158 = zext i8 %157 to i64
  %159 = or disjoint i64 %158, 256
  %160 = tail call i64 @llvm.cttz.i64(i64 %159, i1 true)
  br label %170
161:
  %162 = shl nuw nsw i64 %113, 6
  %163 = add nsw i64 %162, %95
  %164 = shl i64 %115, 3
  %165 = add i64 %163, %164
  %166 = inttoptr i64 %165 to ptr
  store i64 %184, ptr %166, align 8
  %167 = add nsw i64 %113, %177
  %168 = add i64 %176, 1
  %169 = sub i64 %168, %113
  br label %170
170:
  %171 = phi i64 [ %148, %139 ], [ %178, %161 ]
  %172 = phi i64 [ %160, %139 ], [ %167, %161 ]
  %173 = phi i64 [ %154, %139 ], [ %169, %161 ]
  %174 = icmp eq i64 %180, 8
  br i1 %174, label %186, label %175
175:
  %176 = phi i64 [ %102, %85 ], [ %173, %170 ]
  %177 = phi i64 [ %110, %85 ], [ %172, %170 ]
  %178 = phi i64 [ 0, %85 ], [ %171, %170 ]
  %179 = phi i64 [ 0, %85 ], [ %180, %170 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = shl i64 %179, 3
  %182 = add i64 %92, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %186, label %111
186:
  %187 = phi i64 [ %171, %170 ], [ %178, %175 ]
  %188 = tail call i64 @llvm.smax.i64(i64 %187, i64 %87)
  %189 = icmp sgt i64 %88, 1
  br i1 %189, label %85, label %32
190:
  %191 = phi i64 [ %34, %35 ], [ %71, %70 ]
  %192 = phi i64 [ 0, %35 ], [ %193, %70 ]
  %193 = add nuw nsw i64 %192, 1
  %194 = shl i64 %192, 3
  %195 = add i64 %194, %2
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %70, label %39
199:
  %200 = phi i64 [ 0, %73 ], [ %15, %4 ]
  ret i64 %200
}
define i64 @lookup(ptr readonly %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 104
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 112
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 392
  %12 = load i64, ptr %11, align 8
  %13 = add nsw i64 %12, -1
  %14 = icmp slt i64 %12, 2
  br i1 %14, label %15, label %130
15:
  %16 = phi i64 [ -7046029254386353131, %130 ], [ -7046029254386353131, %3 ], [ %159, %139 ]
  %17 = and i64 %12, 1
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %25, label %19
19:
  %20 = shl i64 %13, 3
  %21 = add i64 %20, %2
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = xor i64 %23, %16
  br label %25
25:
  %26 = phi i64 [ %24, %19 ], [ %16, %15 ]
  %27 = lshr i64 %26, 32
  %28 = xor i64 %27, %26
  %29 = mul i64 %28, -2960836687051489901
  %30 = lshr i64 %29, 32
  %31 = xor i64 %30, %29
  %32 = mul i64 %31, -2960836687051489901
  %33 = lshr i64 %32, 32
  %34 = xor i64 %33, %32
  %35 = or i64 %34, 4294967296
  %36 = shl i64 64, %7
  %37 = add nsw i64 %36, -1
  %38 = sub nsw i64 64, %7
  %39 = lshr i64 %35, %38
  %40 = shl nsw i64 %39, 6
  %41 = insertelement <8 x i64> poison, i64 %35, i64 0
  %42 = shufflevector <8 x i64> %41, <8 x i64> poison, <8 x i32> zeroinitializer
  %43 = shl nsw i64 %10, 3
  %44 = icmp sgt i64 %12, 3
  %45 = and i64 %12, 2
  %46 = icmp eq i64 %45, 0
  br label %47
47:
  %48 = phi i64 [ %40, %25 ], [ %126, %124 ]
  %49 = add nsw i64 %48, %5
  %50 = inttoptr i64 %49 to ptr
  %51 = load <8 x i64>, ptr %50, align 64
  %52 = xor <8 x i64> %51, %42
  %53 = icmp ult <8 x i64> %52, splat (i64 4294967296)
  %54 = bitcast <8 x i1> %53 to i8
  %55 = icmp eq i8 %54, 0
  br i1 %55, label %120, label %56
56:
  %57 = zext i8 %54 to i64
  br label %58
58:
  %59 = phi i64 [ %118, %116 ], [ %57, %56 ]
  %60 = tail call i64 @llvm.cttz.i64(i64 %59, i1 false)
  %61 = shl nuw nsw i64 %60, 3
  %62 = add i64 %61, %49
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = and i64 %64, 4294967295
  %66 = add nsw i64 %65, -1
  %67 = mul nsw i64 %43, %66
  %68 = add nsw i64 %67, %9
  br i1 %44, label %69, label %86
69:
  %70 = phi i64 [ %83, %69 ], [ 0, %58 ]
  %71 = phi i64 [ %82, %69 ], [ 0, %58 ]
  %72 = shl nsw i64 %70, 3
  %73 = add nsw i64 %72, %68
  %74 = add nsw i64 %72, %2
  %75 = inttoptr i64 %73 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = inttoptr i64 %74 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = icmp ne <4 x i64> %76, %78
  %80 = bitcast <4 x i1> %79 to i4
  %81 = zext i4 %80 to i64
  %82 = or i64 %71, %81
  %83 = add nuw nsw i64 %70, 4
  %84 = add nuw nsw i64 %70, 8
  %85 = icmp sgt i64 %84, %12
  br i1 %85, label %86, label %69
86:
  %87 = phi i64 [ 0, %58 ], [ %83, %69 ]
  %88 = phi i64 [ 0, %58 ], [ %82, %69 ]
  br i1 %46, label %102, label %89
89:
  %90 = shl nsw i64 %87, 3
  %91 = add nsw i64 %90, %68
  %92 = add nsw i64 %90, %2
  %93 = inttoptr i64 %91 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = inttoptr i64 %92 to ptr
  %96 = load <2 x i64>, ptr %95, align 8
  %97 = icmp ne <2 x i64> %94, %96
  %98 = bitcast <2 x i1> %97 to i2
  %99 = zext i2 %98 to i64
  %100 = or i64 %88, %99
  %101 = add nsw i64 %87, 2
  br label %102
102:
  %103 = phi i64 [ %101, %89 ], [ %87, %86 ]
  %104 = phi i64 [ %100, %89 ], [ %88, %86 ]
  br i1 %18, label %127, label %105
105:
  %106 = shl i64 %103, 3
  %107 = add i64 %106, %68
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %106, %2
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp ne i64 %109, %112
  %114 = zext i1 %113 to i64
  %115 = or i64 %104, %114
  br label %127
116:
  %117 = add nsw i64 %59, -1
  %118 = and i64 %117, %59
  %119 = icmp eq i64 %118, 0
  br i1 %119, label %120, label %58
120:
  %121 = icmp eq <8 x i64> %51, zeroinitializer
  %122 = bitcast <8 x i1> %121 to i8
  %123 = icmp eq i8 %122, 0
  br i1 %123, label %124, label %161
124:
  %125 = add nsw i64 %48, 64
  %126 = and i64 %125, %37
  br label %47
127:
  %128 = phi i64 [ %115, %105 ], [ %104, %102 ]
  %129 = icmp eq i64 %128, 0
  br i1 %129, label %161, label %116
130:
  %131 = and i64 %13, -9223372036854775807
  %132 = icmp eq i64 %131, 1
  %133 = lshr i64 %13, 1
  %134 = zext i1 %132 to i64
  %135 = add nuw nsw i64 %133, %134
  %136 = icmp eq i64 %135, 0
  br i1 %136, label %15, label %137
137:
  %138 = add i64 %2, 8
  br label %139
139:
  %140 = phi i64 [ -7046029254386353131, %137 ], [ %159, %139 ]
  %141 = phi i64 [ 0, %137 ], [ %144, %139 ]
  %142 = phi i64 [ %135, %137 ], [ %143, %139 ]
  %143 = add nsw i64 %142, -1
  %144 = add nuw i64 %141, 2
  %145 = shl i64 %141, 3
  %146 = add i64 %145, %2
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = xor i64 %148, -2960836687051489901
  %150 = add i64 %138, %145
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = xor i64 %152, %140
  %154 = zext i64 %149 to i128
  %155 = zext i64 %153 to i128
  %156 = mul nuw i128 %155, %154
  %157 = lshr i128 %156, 64
  %158 = xor i128 %157, %156
  %159 = trunc i128 %158 to i64
  %160 = icmp samesign ugt i64 %142, 1
  br i1 %160, label %139, label %15
161:
  %162 = phi i64 [ %66, %127 ], [ -1, %120 ]
  ret i64 %162
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
